package com.rechain.dao.media.processing.format.structure;

import static com.rechain.dao.media.processing.format.structure.BadFileException.refuseIf;

import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Reads a PNG's size and orientation, and checks that it is complete. */
final class PngFile {
    private static final int SIGNATURE_LENGTH = 8;
    private static final int CHECKSUM_LENGTH = 4;
    private static final int HEADER = 0x49484452; // IHDR
    private static final int PIXELS = 0x49444154; // IDAT
    private static final int EXIF = 0x65584966; // eXIf
    private static final int END = 0x49454e44; // IEND

    private PngFile() {}

    static PictureHeader read(ByteBuffer file) {
        file.position(SIGNATURE_LENGTH);
        ByteBuffer header = readChunk(file, HEADER);
        long width = header.remaining() < 13 ? 0 : header.getInt() & 0xffffffffL;
        long height = header.remaining() < 9 ? 0 : header.getInt() & 0xffffffffL;
        boolean hasPixels = false;
        int orientation = Exif.UPRIGHT;
        for (int type = type(file); type != END; type = type(file)) {
            ByteBuffer content = readChunk(file, type);
            hasPixels |= type == PIXELS;
            if (type == EXIF) {
                orientation = Exif.orientation(content);
            }
        }
        refuseIf(width == 0 || height == 0 || !hasPixels, Flaw.DAMAGED);
        return new PictureHeader(width, height, orientation);
    }

    /** The content of the first {@code wanted} chunk ahead of {@code before}, or null. */
    static @Nullable ByteBuffer find(ByteBuffer png, int wanted, int before) {
        ByteBuffer file = png.duplicate().position(SIGNATURE_LENGTH);
        for (int type = type(file); type != before && type != END; type = type(file)) {
            ByteBuffer content = readChunk(file, type);
            if (type == wanted) {
                return content;
            }
        }
        return null;
    }

    private static int type(ByteBuffer file) {
        refuseIf(file.remaining() < 8 + CHECKSUM_LENGTH, Flaw.DAMAGED);
        return file.getInt(file.position() + 4);
    }

    private static ByteBuffer readChunk(ByteBuffer file, int expected) {
        int type = type(file);
        long length = file.getInt() & 0xffffffffL;
        file.getInt();
        refuseIf(type != expected || length + CHECKSUM_LENGTH > file.remaining(), Flaw.DAMAGED);
        ByteBuffer content = file.slice(file.position(), (int) length);
        file.position(file.position() + (int) length + CHECKSUM_LENGTH);
        return content;
    }
}
