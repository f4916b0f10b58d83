package com.rechain.dao.media.processing.format.structure;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Reads the orientation of a picture from its EXIF metadata. */
final class Exif {
    static final int UPRIGHT = 1;

    private static final int ORIENTATION = 0x0112;
    private static final int ENTRY_LENGTH = 12;

    private Exif() {}

    /**
     * The orientation, 1 to 8; upright if the metadata is broken or has none.
     *
     * @param tiff the metadata, starting at its byte order mark
     */
    static int orientation(ByteBuffer tiff) {
        if (tiff.remaining() < 8) {
            return UPRIGHT;
        }
        ByteBuffer data = tiff.slice();
        data.order(data.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        long directory = data.getInt(4) & 0xffffffffL;
        if (directory + 2 > data.limit()) {
            return UPRIGHT;
        }
        int first = (int) directory + 2;
        int entries = data.getShort(first - 2) & 0xffff;
        for (int at = first, i = 0; i < entries; i++, at += ENTRY_LENGTH) {
            if (at + ENTRY_LENGTH > data.limit()) {
                return UPRIGHT;
            }
            if ((data.getShort(at) & 0xffff) == ORIENTATION) {
                int value = data.getShort(at + 8);
                return value >= 1 && value <= 8 ? value : UPRIGHT;
            }
        }
        return UPRIGHT;
    }
}
