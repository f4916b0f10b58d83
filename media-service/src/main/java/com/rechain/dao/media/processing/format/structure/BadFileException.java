package com.rechain.dao.media.processing.format.structure;

/** A file is not valid in its format. */
public final class BadFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Flaw flaw;

    public BadFileException(Flaw flaw) {
        super(flaw.name(), null, false, false);
        this.flaw = flaw;
    }

    public Flaw flaw() {
        return flaw;
    }

    /** The reason why a file is refused. */
    public enum Flaw {
        /** The file is incomplete, or contradicts itself. */
        DAMAGED,
        /** The file is an unsupported variant of its format. */
        NOT_SUPPORTED,
        /** The file is a PDF with scripts or programs, or one that can't be checked for them. */
        ACTIVE_CONTENT,
        /** The file is an office document with macros or programs, or macro-enabled. */
        MACROS,
        /** The file is an office document that only opens with a password. */
        ENCRYPTED,
        /** The file is an office document that unpacks to too many bytes or parts. */
        UNPACKS_TOO_LARGE
    }
}
