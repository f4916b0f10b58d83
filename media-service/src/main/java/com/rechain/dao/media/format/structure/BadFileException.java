package com.rechain.dao.media.format.structure;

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

    /** What is wrong with a file. */
    public enum Flaw {
        /** It is incomplete, or contradicts itself. */
        DAMAGED,
        /** It is a rare kind of its type. */
        NOT_SUPPORTED,
        /** It is a PDF with scripts or programs, or one that can't be checked for them. */
        ACTIVE_CONTENT,
        /** It is an office document with macros or programs, or of a format for macros. */
        MACROS,
        /** It is an office document that only opens with a password. */
        ENCRYPTED,
        /** It is an office document that unpacks to too many bytes or parts. */
        UNPACKS_TOO_LARGE
    }
}
