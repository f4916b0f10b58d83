package com.rechain.dao.media.processing.picture.worker.imageio;

import com.rechain.dao.media.processing.picture.worker.encoder.PictureSize;
import java.awt.image.BufferedImage;
import java.awt.image.Raster;

/**
 * A picture as raw samples, for {@link ImageIoEncoder}.
 *
 * @param bands the samples per pixel: grey or RGB, each with optional alpha, or CMYK
 * @param values from 0 to 255, pixel by pixel
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PixelBuffer(int width, int height, int bands, byte[] values) {
    /** Shrinks a picture to a size: each new pixel is the average of those that it replaces. */
    static PixelBuffer shrink(Raster source, PictureSize target, boolean hasAlpha) {
        return new AreaAverageScaler(source, target, hasAlpha).samples();
    }

    /** Rotates and flips the picture according to its EXIF {@code orientation}, 1 to 8. */
    PixelBuffer upright(int orientation) {
        boolean isTurned = orientation >= 5;
        int newWidth = isTurned ? height : width;
        int newHeight = isTurned ? width : height;
        byte[] turned = new byte[values.length];
        for (int y = 0; y < newHeight; y++) {
            for (int x = 0; x < newWidth; x++) {
                int from = source(orientation, x, y) * bands;
                System.arraycopy(values, from, turned, (y * newWidth + x) * bands, bands);
            }
        }
        return new PixelBuffer(newWidth, newHeight, bands, turned);
    }

    private int source(int orientation, int x, int y) {
        int right = width - 1;
        int bottom = height - 1;
        return switch (orientation) {
            case 2 -> y * width + right - x;
            case 3 -> (bottom - y) * width + right - x;
            case 4 -> (bottom - y) * width + x;
            case 5 -> x * width + y;
            case 6 -> (bottom - x) * width + y;
            case 7 -> (bottom - x) * width + right - y;
            case 8 -> x * width + right - y;
            default -> y * width + x;
        };
    }

    /** The picture without alpha, flattened onto a white background. */
    PixelBuffer onWhite() {
        if (bands == 3) {
            return this;
        }
        byte[] flat = new byte[width * height * 3];
        for (int from = 0, to = 0; from < values.length; from += 4, to += 3) {
            int opacity = values[from + 3] & 0xff;
            for (int band = 0; band < 3; band++) {
                int colour = (values[from + band] & 0xff) * opacity + 255 * (255 - opacity);
                flat[to + band] = (byte) ((colour + 127) / 255);
            }
        }
        return new PixelBuffer(width, height, 3, flat);
    }

    /** The picture in red, green and blue: repeats the one value of grey pixels. */
    PixelBuffer inRgb() {
        if (bands > 2) {
            return this;
        }
        byte[] repeated = new byte[width * height * (bands + 2)];
        for (int from = 0, to = 0; from < values.length; from += bands) {
            for (int colour = 0; colour < 3; colour++) {
                repeated[to++] = values[from];
            }
            if (bands == 2) {
                repeated[to++] = values[from + 1];
            }
        }
        return new PixelBuffer(width, height, bands + 2, repeated);
    }

    BufferedImage image() {
        int type = bands == 4 ? BufferedImage.TYPE_4BYTE_ABGR : BufferedImage.TYPE_3BYTE_BGR;
        BufferedImage image = new BufferedImage(width, height, type);
        image.getRaster().setDataElements(0, 0, width, height, values);
        return image;
    }
}
