package com.rechain.dao.media.upload;

/** The result of continuing an upload. */
sealed interface PartOutcome {
    /** Everything up to {@code offset} is stored. */
    record Continued(long offset) implements PartOutcome {}

    /** The part does not begin where the stored ones end. */
    record Mismatch(long offset) implements PartOutcome {}

    /** The parts exceed the declared length of the file. */
    record TooLong(long length) implements PartOutcome {}
}
