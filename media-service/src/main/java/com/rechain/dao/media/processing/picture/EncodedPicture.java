package com.rechain.dao.media.processing.picture;

import java.util.List;

/**
 * A picture in all sizes and formats that browsers can ask for.
 *
 * @param width of the received picture after it was turned upright
 * @param height of the received picture after it was turned upright
 * @param colour the average colour, as six hexadecimal digits
 * @param variants each of {@link PictureWidth#of(int)} in each format
 */
public record EncodedPicture(int width, int height, String colour, List<Variant> variants)
        implements PictureOutcome {
    public EncodedPicture {
        variants = List.copyOf(variants);
    }

    /**
     * One encoded file.
     *
     * @param width the nominal width: 400, 800 or 1600. The picture itself may be narrower.
     */
    @SuppressWarnings("ArrayRecordComponent") // Passed on to the store, never compared.
    public record Variant(int width, Format format, byte[] bytes) {}

    /** A format that browsers can ask for. */
    public enum Format {
        WEBP("webp", "image/webp"),
        JPEG("jpeg", "image/jpeg");

        private final String suffix;
        private final String contentType;

        Format(String suffix, String contentType) {
            this.suffix = suffix;
            this.contentType = contentType;
        }

        /** The URL extension of this format, without the dot. */
        public String suffix() {
            return suffix;
        }

        public String contentType() {
            return contentType;
        }
    }
}
