package com.rechain.dao.platform.http.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file name of a download, in two forms (RFC 6266). Browsers use the one with the title. {@code
 * curl -OJ} uses the one with the id, which the file's published checksum also names.
 *
 * @param kind what the file holds, such as {@code ballots}
 * @param id ASCII letters, digits and hyphens
 * @param title any text that people wrote; null if it is not known
 */
public record DownloadName(String kind, String id, @Nullable String title) {
    /** In code points. At four bytes each, the name still fits file systems' 255 bytes. */
    private static final int MAX_TITLE_LENGTH = 55;

    // Characters that file systems refuse, and invisible ones, which can disguise the extension.
    // Joiners are allowed, because Persian spelling needs them.
    private static final Pattern UNSAFE =
            Pattern.compile("[\\p{C}\\p{Z}/\\\\:*?\"<>|&&[^\\u200C\\u200D]]+");

    /** The name for programs, without an extension. */
    public String plain() {
        return kind + "-" + id;
    }

    /** The value of {@code Content-Disposition} for a file with this extension. */
    public String disposition(String extension) {
        String header = "attachment; filename=\"%s.%s\"".formatted(plain(), extension);
        String safe = title == null ? "" : safe(title);
        if (safe.isEmpty()) {
            return header;
        }
        return header + filenameParameter("%s-%s.%s".formatted(kind, safe, extension));
    }

    /** The value of {@code Content-Disposition} for a file that has only this name. */
    public static String header(String name) {
        return "attachment" + filenameParameter(name);
    }

    /** Encodes the name by RFC 8187, which, unlike form encoding, allows no asterisk. */
    private static String filenameParameter(String name) {
        return "; filename*=UTF-8''"
                + URLEncoder.encode(name, UTF_8).replace("+", "%20").replace("*", "%2A");
    }

    private static String safe(String title) {
        String line = UNSAFE.matcher(title).replaceAll(" ").strip();
        int length = Math.min(MAX_TITLE_LENGTH, line.codePointCount(0, line.length()));
        return line.substring(0, line.offsetByCodePoints(0, length)).replaceAll("[. ]+$", "");
    }
}
