package com.rechain.dao.media.processing.picture.worker.imageio;

/** Converts CMYK pictures, which are made for printing, to sRGB. */
final class CmykConversion {
    private CmykConversion() {}

    /**
     * Converts to RGB with the naive formula, without a colour profile.
     *
     * @param inks the CMYK values of the pixels
     */
    static PixelBuffer toRgb(PixelBuffer inks) {
        byte[] from = inks.values();
        byte[] values = new byte[from.length / 4 * 3];
        for (int at = 0, to = 0; at < from.length; at += 4) {
            int white = 255 - (from[at + 3] & 0xff);
            for (int ink = 0; ink < 3; ink++) {
                values[to++] = (byte) ((255 - (from[at + ink] & 0xff)) * white / 255);
            }
        }
        return new PixelBuffer(inks.width(), inks.height(), 3, values);
    }
}
