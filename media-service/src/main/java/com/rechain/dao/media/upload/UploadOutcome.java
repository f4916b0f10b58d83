package com.rechain.dao.media.upload;

import com.rechain.dao.media.storage.file.MediaFile;
import com.rechain.dao.platform.problem.Problem;

/** The result of checking and storing a complete upload. */
sealed interface UploadOutcome {
    /** The file was stored. */
    record Stored(MediaFile file) implements UploadOutcome {}

    /** The same file was there already. */
    record Present(MediaFile file) implements UploadOutcome {}

    /** The file was refused. */
    record Refused(Problem problem) implements UploadOutcome {}
}
