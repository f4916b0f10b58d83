package com.rechain.dao.media.processing.picture.worker.vips;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Set;

/** Removes the resolution metadata that libvips 8.14 adds to every WebP. */
final class WebpMetadataRemover {
    private static final int CONTAINER_LENGTH = 12;
    private static final int EXTENDED = 0x38585056; // "VP8X"
    private static final Set<Integer> METADATA =
            Set.of(0x46495845, 0x20504d58, 0x50434349); // "EXIF", "XMP " and "ICCP"

    /** The VP8X flag bits that announce metadata. */
    private static final int METADATA_FLAGS = 0x2c;

    private WebpMetadataRemover() {}

    static byte[] removeFrom(byte[] webp) {
        ByteBuffer from = ByteBuffer.wrap(webp).order(ByteOrder.LITTLE_ENDIAN);
        ByteBuffer to = ByteBuffer.allocate(webp.length).order(ByteOrder.LITTLE_ENDIAN);
        to.put(webp, 0, CONTAINER_LENGTH);
        int at = CONTAINER_LENGTH;
        while (at + 8 <= webp.length) {
            int type = from.getInt(at);
            int length = from.getInt(at + 4);
            int next = Math.min(webp.length, at + 8 + length + (length & 1));
            if (!METADATA.contains(type)) {
                int start = to.position();
                to.put(webp, at, next - at);
                if (type == EXTENDED) {
                    to.put(start + 8, (byte) (webp[at + 8] & ~METADATA_FLAGS));
                }
            }
            at = next;
        }
        to.putInt(4, to.position() - 8);
        return Arrays.copyOf(to.array(), to.position());
    }
}
