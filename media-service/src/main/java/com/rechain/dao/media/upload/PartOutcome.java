package com.rechain.dao.media.upload;

/** The result of appending a part to a resumable upload. */
sealed interface PartOutcome {
    /** Everything up to {@code offset} is stored. */
    record Continued(long offset) implements PartOutcome {}

    /** The part does not begin at {@code offset}, where the stored bytes end. */
    record Mismatch(long offset) implements PartOutcome {}

    /** The parts exceed the declared length of the file. */
    record TooLong(long length) implements PartOutcome {}
}
