package com.rechain.dao.media.processing.picture.worker.encoder;

/** Computes the average colour of a picture, which pages show while it loads. */
public final class AverageColour {
    private AverageColour() {}

    /**
     * The average colour as six hexadecimal digits.
     *
     * @param pixels interleaved red, green and blue values
     */
    public static String of(byte[] pixels) {
        long[] sums = new long[3];
        for (int i = 0; i + 2 < pixels.length; i += 3) {
            sums[0] += pixels[i] & 0xff;
            sums[1] += pixels[i + 1] & 0xff;
            sums[2] += pixels[i + 2] & 0xff;
        }
        int count = Math.max(1, pixels.length / 3);
        return "%02x%02x%02x".formatted(sums[0] / count, sums[1] / count, sums[2] / count);
    }
}
