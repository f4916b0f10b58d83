package com.rechain.dao.media.processing.picture.worker.encoder;

import com.rechain.dao.media.processing.format.FileCheck;
import com.rechain.dao.media.processing.picture.PictureRefusal;

/** The size of a picture or of one of its variants. */
public record PictureSize(int width, int height) {
    /** The pixel limit of a variant. At 1,600 px, only very long pictures reach it. */
    private static final double MAX_PIXELS = 10_000_000;

    /** The maximum side length of a WebP. */
    private static final double LONGEST_SIDE = 16_383;

    /** The full size, upright. Throws {@link PictureRefusedException} if it has too many pixels. */
    public static PictureSize whole(int width, int height, boolean isOnItsSide) {
        if ((long) width * height > FileCheck.MAX_PIXELS) {
            throw new PictureRefusedException(
                    PictureRefusal.TOO_MANY_PIXELS, "%d x %d pixels".formatted(width, height));
        }
        return isOnItsSide ? new PictureSize(height, width) : new PictureSize(width, height);
    }

    /** Scales down to a width, keeping the aspect ratio. Never enlarges. */
    public PictureSize shrunk(int wanted) {
        double scale =
                Math.min(
                        Math.min(1, (double) wanted / width),
                        Math.min(
                                LONGEST_SIDE / Math.max(width, height),
                                Math.sqrt(MAX_PIXELS / ((double) width * height))));
        return new PictureSize(scaled(width, scale), scaled(height, scale));
    }

    public PictureSize turned() {
        return new PictureSize(height, width);
    }

    private static int scaled(int length, double scale) {
        return (int) Math.max(1, Math.round(length * scale));
    }
}
