package com.rechain.dao.media.processing.format;

/** The outcome of {@link FileCheck} for a received file. */
public sealed interface FileVerdict {
    /**
     * The file may be encoded (a picture) or stored as it is (a document).
     *
     * @param name the display and download name, without a path and with the type's extension
     */
    record Accepted(FileType type, String name) implements FileVerdict {}

    /** The file is refused. */
    enum Refused implements FileVerdict {
        /** The file is not a supported picture or document. */
        NOT_SUPPORTED,
        /** The file is two types at once, or its name says that it is another type. */
        DISGUISED,
        /** The file is incomplete. */
        DAMAGED,
        /** The picture has more pixels than {@link FileCheck#MAX_PIXELS}. */
        TOO_MANY_PIXELS,
        /** The file is a PDF with scripts or programs. */
        ACTIVE_CONTENT,
        /** The file is an office document with macros or programs, or macro-enabled. */
        MACROS,
        /** The file is an office document whose password hides whether it has macros. */
        ENCRYPTED,
        /** The file is an office document that unpacks to too many bytes or parts. */
        UNPACKS_TOO_LARGE
    }
}
