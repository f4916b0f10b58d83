package com.rechain.dao.media.storage.space;

/** Who can see a space, and so its files. */
public enum Visibility {
    PUBLIC,
    /** Everyone who has its address. */
    UNLISTED,
    /** Its members. Names that we do not know count as this. */
    PRIVATE;

    /** The visibility with this name in user-service. */
    public static Visibility of(String name) {
        return switch (name) {
            case "PUBLIC" -> PUBLIC;
            case "UNLISTED" -> UNLISTED;
            default -> PRIVATE;
        };
    }

    /** Whether its files need no signature. */
    public boolean isOpen() {
        return this != PRIVATE;
    }
}
