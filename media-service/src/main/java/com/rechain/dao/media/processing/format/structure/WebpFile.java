package com.rechain.dao.media.processing.format.structure;

import static com.rechain.dao.media.processing.format.structure.BadFileException.refuseIf;

import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a WebP's size, orientation and colour profile, and checks that it is complete. */
final class WebpFile {
    private static final int CONTAINER_LENGTH = 12;
    private static final int LOSSY = 0x20385056; // "VP8 "
    private static final int LOSSLESS = 0x4c385056; // "VP8L"
    private static final int EXTENDED = 0x58385056; // "VP8X"
    private static final int EXIF = 0x46495845; // "EXIF"
    private static final int PROFILE = 0x50434349; // "ICCP"
    private static final int ANIMATED = 2;

    private long width;
    private long height;
    private boolean hasPixels;
    private int orientation = Exif.UPRIGHT;
    private @Nullable ByteBuffer profile;

    private WebpFile() {}

    static PictureHeader read(ByteBuffer file) {
        WebpFile webp = walk(file);
        return new PictureHeader(webp.width, webp.height, webp.orientation);
    }

    static Optional<ByteBuffer> profile(ByteBuffer file) {
        return Optional.ofNullable(walk(file).profile);
    }

    private static WebpFile walk(ByteBuffer file) {
        long end = file.limit() < CONTAINER_LENGTH ? 0 : (file.getInt(4) & 0xffffffffL) + 8;
        refuseIf(end < CONTAINER_LENGTH || end > file.limit(), Flaw.DAMAGED);
        ByteBuffer chunks = file.limit((int) end).position(CONTAINER_LENGTH);
        WebpFile webp = new WebpFile();
        while (chunks.remaining() >= 8) {
            int type = chunks.getInt();
            long length = chunks.getInt() & 0xffffffffL;
            refuseIf(length > chunks.remaining(), Flaw.DAMAGED);
            ByteBuffer content = chunks.slice(chunks.position(), (int) length);
            webp.readChunk(type, content.order(ByteOrder.LITTLE_ENDIAN));
            // Chunks are padded to an even length.
            chunks.position((int) Math.min(end, chunks.position() + length + (length & 1)));
        }
        refuseIf(!webp.hasPixels, Flaw.DAMAGED);
        return webp;
    }

    private void readChunk(int type, ByteBuffer content) {
        if (type == EXIF) {
            orientation = Exif.orientation(content);
            return;
        }
        if (type == PROFILE) {
            profile = content;
            return;
        }
        if (type != LOSSY && type != LOSSLESS && type != EXTENDED) {
            return;
        }
        refuseIf(content.remaining() < 10, Flaw.DAMAGED);
        hasPixels |= type != EXTENDED;
        switch (type) {
            case LOSSY -> grow(content.getShort(6) & 0x3fff, content.getShort(8) & 0x3fff);
            case LOSSLESS -> {
                int bits = content.getInt(1);
                grow((bits & 0x3fff) + 1, (bits >>> 14 & 0x3fff) + 1);
            }
            default -> {
                refuseIf((content.get(0) & ANIMATED) != 0, Flaw.NOT_SUPPORTED);
                grow((content.getInt(4) & 0xffffff) + 1, (content.getInt(6) >>> 8) + 1);
            }
        }
    }

    /** Keeps the larger size, because the canvas and the picture each state one. */
    private void grow(int width, int height) {
        refuseIf(width == 0 || height == 0, Flaw.DAMAGED);
        this.width = Math.max(this.width, width);
        this.height = Math.max(this.height, height);
    }
}
