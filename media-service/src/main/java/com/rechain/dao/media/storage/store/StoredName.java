package com.rechain.dao.media.storage.store;

import java.util.regex.Pattern;

/** Validates the names of stored files, to prevent path traversal. */
final class StoredName {
    private static final int MAX_CHARACTERS = 200;
    private static final Pattern NAME =
            Pattern.compile("[a-z0-9][a-z0-9._-]*(?:/[a-z0-9][a-z0-9._-]*)*");

    private StoredName() {}

    static String checked(String name) {
        if (name.length() > MAX_CHARACTERS || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("Not a name for a stored file: " + name);
        }
        return name;
    }
}
