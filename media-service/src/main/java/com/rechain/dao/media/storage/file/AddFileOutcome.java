package com.rechain.dao.media.storage.file;

import com.rechain.dao.platform.problem.Problem;

/** The result of adding a file. */
public sealed interface AddFileOutcome {
    /** The file was stored. */
    record Added() implements AddFileOutcome {}

    /** The same file was added at the same time, by another request. */
    record Present(MediaFile file) implements AddFileOutcome {}

    /** A quota would be exceeded. */
    record Exceeded(Problem problem) implements AddFileOutcome {}
}
