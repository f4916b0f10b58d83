package com.rechain.dao.media.storage.space;

/** Who can see a space, and so its files. */
public enum Visibility {
    PUBLIC,
    /** Anyone with the space's URL. */
    UNLISTED,
    /** Members only. Unknown visibility names also map to this. */
    PRIVATE;

    /** The visibility with this name in user-service. */
    public static Visibility of(String name) {
        return switch (name) {
            case "PUBLIC" -> PUBLIC;
            case "UNLISTED" -> UNLISTED;
            default -> PRIVATE;
        };
    }

    /** Whether the space's files can be read without a signature. */
    public boolean isOpen() {
        return this != PRIVATE;
    }
}
