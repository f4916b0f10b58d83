package com.rechain.dao.media.processing.format.structure;

import static com.rechain.dao.media.processing.format.structure.BadFileException.refuseIf;
import static com.rechain.dao.media.processing.format.structure.FileBytes.ascii;
import static com.rechain.dao.media.processing.format.structure.FileBytes.isAt;

import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads a JPEG's size, orientation and colour profile, and checks that it is complete. */
final class JpegFile {
    private static final int START_OF_IMAGE = 0xd8;
    private static final int END_OF_IMAGE = 0xd9;
    private static final int START_OF_SCAN = 0xda;
    private static final int METADATA = 0xe1;
    private static final int PROFILE = 0xe2;
    private static final byte[] EXIF = ascii("Exif\0\0");
    private static final byte[] ICC = ascii("ICC_PROFILE\0");

    /** The bytes after {@link #ICC}: the part's number and the number of parts. */
    private static final int PART_LENGTH = 2;

    private final ByteBuffer file;
    private long width;
    private long height;
    private int orientation = Exif.UPRIGHT;
    private boolean hasExif;
    private final List<ByteBuffer> profile = new ArrayList<>();

    private JpegFile(ByteBuffer file) {
        this.file = file;
    }

    static PictureHeader read(ByteBuffer file) {
        JpegFile jpeg = walk(file);
        return new PictureHeader(jpeg.width, jpeg.height, jpeg.orientation);
    }

    /** The parts of the colour profile (ICC), which may be too long for one segment. */
    static List<ByteBuffer> profile(ByteBuffer file) {
        return walk(file).profile;
    }

    private static JpegFile walk(ByteBuffer file) {
        JpegFile jpeg = new JpegFile(file);
        refuseIf(jpeg.nextMarker() != START_OF_IMAGE, Flaw.DAMAGED);
        boolean hasScan = false;
        for (int marker = jpeg.nextMarker(); marker != END_OF_IMAGE; marker = jpeg.nextMarker()) {
            jpeg.readSegment(marker);
            hasScan |= marker == START_OF_SCAN;
        }
        refuseIf(jpeg.width == 0 || !hasScan, Flaw.DAMAGED);
        return jpeg;
    }

    /** Skips compressed data, fill bytes and restart markers. */
    private int nextMarker() {
        while (file.remaining() >= 2) {
            if ((file.get() & 0xff) != 0xff) {
                continue;
            }
            int marker = file.get(file.position()) & 0xff;
            if (marker != 0 && marker != 0xff && (marker < 0xd0 || marker > 0xd7)) {
                file.get();
                return marker;
            }
        }
        throw new BadFileException(Flaw.DAMAGED);
    }

    private void readSegment(int marker) {
        int length = file.remaining() < 2 ? 0 : file.getShort() & 0xffff;
        refuseIf(length < 2 || length - 2 > file.remaining(), Flaw.DAMAGED);
        ByteBuffer content = file.slice(file.position(), length - 2);
        file.position(file.position() + length - 2);
        if (isFrame(marker)) {
            readFrameHeader(marker, content);
        } else if (marker == METADATA && !hasExif && isAt(content, 0, EXIF)) {
            // Some programs add a second EXIF segment. Browsers take the first.
            hasExif = true;
            orientation = Exif.orientation(content.position(EXIF.length));
        } else if (marker == PROFILE && isAt(content, 0, ICC)) {
            int start = Math.min(ICC.length + PART_LENGTH, content.limit());
            profile.add(content.position(start));
        }
    }

    private static boolean isFrame(int marker) {
        return marker >= 0xc0
                && marker <= 0xcf
                && marker != 0xc4
                && marker != 0xc8
                && marker != 0xcc;
    }

    private void readFrameHeader(int marker, ByteBuffer content) {
        refuseIf(content.remaining() < 6 || width != 0, Flaw.DAMAGED);
        // Accepts 8-bit baseline, extended and progressive JPEGs; the other kinds are rare.
        boolean isCommon = marker <= 0xc2 && content.get(0) == 8;
        height = content.getShort(1) & 0xffff;
        width = content.getShort(3) & 0xffff;
        // A height of 0 means that it follows the first scan, which we do not support.
        refuseIf(!isCommon || height == 0, Flaw.NOT_SUPPORTED);
        refuseIf(width == 0, Flaw.DAMAGED);
    }
}
