package com.rechain.dao.platform.file;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The name of an uploaded file in URLs and texts, for example {@code
 * mfrggzdfmztwq2lknnwg23tpobyxe43u-1600x1200-a3b18c} for a picture. A key always refers to the same
 * bytes. A picture's key also contains its size and average colour, so that a page can reserve the
 * right space before the picture loads.
 *
 * @param hash identifies the file: 160 bits in base 32
 * @param picture the size and colour, null for a document
 */
public record FileKey(String hash, @Nullable Picture picture) {
    /** The regular expression of a key, for use in schemas and other patterns. */
    public static final String PATTERN =
            "[a-z2-7]{32}(-[1-9][0-9]{0,4}x[1-9][0-9]{0,4}-[0-9a-f]{6})?";

    private static final Pattern PARTS =
            Pattern.compile(
                    "([a-z2-7]{32})(?:-([1-9][0-9]{0,4})x([1-9][0-9]{0,4})-([0-9a-f]{6}))?");

    /**
     * The size of a picture, after it was rotated upright.
     *
     * @param colour the average colour, as six hexadecimal digits
     */
    public record Picture(int width, int height, String colour) {}

    /** Parses a key; empty if {@code text} is not one. */
    public static Optional<FileKey> parse(String text) {
        Matcher parts = PARTS.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Picture picture =
                parts.group(2) == null
                        ? null
                        : new Picture(
                                Integer.parseInt(parts.group(2)),
                                Integer.parseInt(parts.group(3)),
                                parts.group(4));
        return Optional.of(new FileKey(parts.group(1), picture));
    }

    @Override
    public String toString() {
        return picture == null
                ? hash
                : "%s-%dx%d-%s"
                        .formatted(hash, picture.width(), picture.height(), picture.colour());
    }
}
