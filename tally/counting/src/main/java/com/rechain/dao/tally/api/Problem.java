package com.rechain.dao.tally.api;

/** One reason why an input was refused. */
public interface Problem {
    /** The path of the field, such as {@code quorum.amount}; empty for the whole input. */
    String path();

    /** The stable name of the broken rule, such as {@code required}. */
    String code();

    /** A human-readable explanation. Its wording can change between releases. */
    String message();
}
