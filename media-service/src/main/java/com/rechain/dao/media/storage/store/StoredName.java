package com.rechain.dao.media.storage.store;

import java.util.regex.Pattern;

/** Checks the names of stored files, so that none leads out of its folder. */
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
