package com.rechain.dao.media.processing.picture.worker.imageio;

import com.rechain.dao.media.processing.picture.worker.encoder.PictureSize;
import java.awt.image.Raster;
import java.util.Arrays;

/** Shrinks a picture by averaging areas, line by line to need little extra memory. */
final class AreaAverageScaler {
    private final Raster source;
    private final PictureSize target;
    private final boolean hasAlpha;
    private final int bands;
    private final int shiftToEightBits;
    private final float[] shrunkLine;
    private final float[] rowSum;
    private final byte[] values;

    /**
     * @param source a raster with 8 or 16 bits per sample
     * @param hasAlpha whether the last sample of a pixel is its opacity
     */
    AreaAverageScaler(Raster source, PictureSize target, boolean hasAlpha) {
        this.source = source;
        this.target = target;
        this.hasAlpha = hasAlpha;
        bands = source.getNumBands();
        shiftToEightBits = source.getSampleModel().getSampleSize(0) > 8 ? 8 : 0;
        shrunkLine = new float[target.width() * bands];
        rowSum = new float[target.width() * bands];
        values = new byte[target.width() * target.height() * bands];
    }

    PixelBuffer samples() {
        double scale = (double) target.height() / source.getHeight();
        int[] pixels = new int[source.getWidth() * bands];
        int row = 0;
        for (int y = 0; y < source.getHeight(); y++) {
            source.getPixels(source.getMinX(), source.getMinY() + y, source.getWidth(), 1, pixels);
            shrinkLine(pixels);
            double from = y * scale;
            double to = Math.min(target.height(), (y + 1) * scale);
            double end = Math.min(row + 1, to);
            addLineToRow(end - from);
            if (to >= row + 1 - 1e-9) {
                writeRow(row++);
                addLineToRow(to - end);
            }
        }
        if (row < target.height()) {
            writeRow(row);
        }
        return new PixelBuffer(target.width(), target.height(), bands, values);
    }

    private void shrinkLine(int[] pixels) {
        Arrays.fill(shrunkLine, 0);
        double scale = (double) target.width() / source.getWidth();
        for (int x = 0; x < source.getWidth(); x++) {
            double from = x * scale;
            int first = (int) from;
            double share = Math.min(first + 1 - from, scale);
            addPixel(pixels, x * bands, first * bands, (float) share);
            if (scale - share > 1e-9 && first + 1 < target.width()) {
                addPixel(pixels, x * bands, (first + 1) * bands, (float) (scale - share));
            }
        }
    }

    private void addPixel(int[] pixels, int from, int to, float share) {
        float weight = share;
        int colours = bands;
        if (hasAlpha) {
            colours--;
            int opacity = pixels[from + colours] >> shiftToEightBits;
            shrunkLine[to + colours] += share * opacity;
            weight *= opacity / 255f;
        }
        for (int band = 0; band < colours; band++) {
            shrunkLine[to + band] += weight * (pixels[from + band] >> shiftToEightBits);
        }
    }

    private void addLineToRow(double share) {
        float weight = (float) share;
        for (int i = 0; i < rowSum.length; i++) {
            rowSum[i] += weight * shrunkLine[i];
        }
    }

    private void writeRow(int row) {
        int to = row * rowSum.length;
        for (int at = 0; at < rowSum.length; at += bands) {
            float opacity = hasAlpha ? rowSum[at + bands - 1] / 255f : 1;
            int colours = hasAlpha ? bands - 1 : bands;
            for (int band = 0; band < colours; band++) {
                values[to + at + band] = rounded(opacity > 0 ? rowSum[at + band] / opacity : 0);
            }
            if (hasAlpha) {
                values[to + at + colours] = rounded(rowSum[at + colours]);
            }
        }
        Arrays.fill(rowSum, 0);
    }

    private static byte rounded(float value) {
        return (byte) Math.clamp(Math.round(value), 0, 255);
    }
}
