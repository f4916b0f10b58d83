package com.rechain.dao.platform.file;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the uploaded files that a Markdown text shows or links to. */
public final class FileReferences {
    // The lookahead rejects longer names that only begin like a key.
    private static final Pattern FILE_URL =
            Pattern.compile("/(?:images|files)/(" + FileKey.PATTERN + ")(?![a-z0-9])");

    private FileReferences() {}

    /** The keys in {@code markdown}, each once, in the order of the text. */
    public static Set<FileKey> in(String markdown) {
        Set<FileKey> keys = new LinkedHashSet<>();
        Matcher url = FILE_URL.matcher(markdown);
        while (url.find()) {
            FileKey.parse(url.group(1)).ifPresent(keys::add);
        }
        return keys;
    }

    /** {@code markdown} without the URLs of uploaded files; their descriptions stay. */
    public static String removedFrom(String markdown) {
        return FILE_URL.matcher(markdown).replaceAll("");
    }
}
