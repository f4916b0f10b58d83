package com.rechain.dao.media.processing.format.structure;

/** A received file is invalid or unsafe, and is refused. */
public final class BadFileException extends RuntimeException {
    private final Flaw flaw;

    public BadFileException(Flaw flaw) {
        super(flaw.name(), null, false, false);
        this.flaw = flaw;
    }

    public static void refuseIf(boolean condition, Flaw flaw) {
        if (condition) {
            throw new BadFileException(flaw);
        }
    }

    public Flaw flaw() {
        return flaw;
    }

    /** The reason why a file is refused. */
    public enum Flaw {
        /** The file is incomplete, or contradicts itself. */
        DAMAGED,
        /** The file is two types at once, or its name says that it is another type. */
        DISGUISED,
        /** The picture has more pixels than may be decoded. */
        TOO_MANY_PIXELS,
        /** The file's type, or its variant of the type, is not supported. */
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
