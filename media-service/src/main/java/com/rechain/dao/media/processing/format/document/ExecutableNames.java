package com.rechain.dao.media.processing.format.document;

import java.util.regex.Pattern;

/** Recognizes the names of executable files by their extensions. */
final class ExecutableNames {
    private static final Pattern NAME =
            Pattern.compile(
                    "(?is).*\\.(apk|bat|cmd|cpl|dll|exe|hta|jar|js|jse|lnk|msi|ps1|scr|vbe|vbs|wsf)");

    private ExecutableNames() {}

    static boolean isName(CharSequence name) {
        return NAME.matcher(name).matches();
    }
}
