package com.rechain.dao.media.delivery.serving;

import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.processing.picture.PictureWidth;
import com.rechain.dao.platform.file.FileKey;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file named in a URL: {@code {key}[-{width}][.{format}]}.
 *
 * @param width the width to read from the store; 0 for a document
 * @param format null if the {@code Accept} header decides, and for a document
 */
record RequestedFile(FileKey key, int width, @Nullable Format format) {
    private static final Pattern NAME =
            Pattern.compile("(" + FileKey.PATTERN + ")(?:-([0-9]{3,4}))?(?:\\.(webp|jpeg))?");
    private static final int WIDTH_GROUP = 3;
    private static final int FORMAT_GROUP = 4;

    /** Parses the last segment of a URL; empty if it is not a valid file name. */
    static Optional<RequestedFile> parse(String name) {
        Matcher parts = NAME.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return FileKey.parse(parts.group(1))
                .flatMap(key -> of(key, parts.group(WIDTH_GROUP), parts.group(FORMAT_GROUP)));
    }

    private static Optional<RequestedFile> of(
            FileKey key, @Nullable String width, @Nullable String format) {
        FileKey.Picture picture = key.picture();
        if (picture == null) {
            return width == null && format == null
                    ? Optional.of(new RequestedFile(key, 0, null))
                    : Optional.empty();
        }
        int asked = width == null ? PictureWidth.ALL.getLast() : Integer.parseInt(width);
        return PictureWidth.ALL.contains(asked)
                ? Optional.of(
                        new RequestedFile(
                                key,
                                PictureWidth.stored(asked, picture.width()),
                                format == null ? null : format(format)))
                : Optional.empty();
    }

    private static Format format(String suffix) {
        return suffix.equals(Format.WEBP.suffix()) ? Format.WEBP : Format.JPEG;
    }

    /** The format in the URL, or else the best one for the {@code Accept} header. */
    Format formatFor(@Nullable String accept) {
        if (format != null) {
            return format;
        }
        return accept != null && AcceptHeader.includeWebp(accept) ? Format.WEBP : Format.JPEG;
    }
}
