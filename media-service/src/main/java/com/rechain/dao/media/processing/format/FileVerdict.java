package com.rechain.dao.media.processing.format;

import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;

/** The outcome of {@link FileCheck} for a received file. */
public sealed interface FileVerdict {
    /**
     * The file may be encoded (a picture) or stored as it is (a document).
     *
     * @param name the display and download name, without a path and with the type's extension
     */
    record Accepted(FileType type, String name) implements FileVerdict {}

    /** The file is refused. */
    record Refused(Flaw flaw) implements FileVerdict {}
}
