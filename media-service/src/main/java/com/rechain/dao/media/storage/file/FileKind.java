package com.rechain.dao.media.storage.file;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Whether pages show a file or offer it as a download. */
@Schema(name = "UploadKind")
public enum FileKind {
    /** Shown in the page. */
    PICTURE,
    /** Offered as a download. */
    DOCUMENT
}
