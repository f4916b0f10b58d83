package com.rechain.dao.media.processing.format.structure;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The facts in the header of a picture, read without decoding it.
 *
 * @param width of the pixels as they are stored
 * @param height of the pixels as they are stored
 * @param orientation how to turn it upright: 1 to 8, as in EXIF
 */
public record PictureHeader(long width, long height, int orientation) {
    /** Reads a complete JPEG. Throws {@link BadFileException}, as the other methods do. */
    public static PictureHeader ofJpeg(ByteBuffer file) {
        return JpegFile.read(file.duplicate());
    }

    public static PictureHeader ofPng(ByteBuffer file) {
        return PngFile.read(file.duplicate());
    }

    public static PictureHeader ofWebp(ByteBuffer file) {
        return WebpFile.read(file.duplicate().order(ByteOrder.LITTLE_ENDIAN));
    }
}
