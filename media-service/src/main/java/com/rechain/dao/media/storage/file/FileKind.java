package com.rechain.dao.media.storage.file;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Whether pages show a file or offer it as a download. */
@Schema(name = "UploadKind")
public enum FileKind {
    /** It is shown. */
    PICTURE,
    /** It is a download. */
    DOCUMENT
}
