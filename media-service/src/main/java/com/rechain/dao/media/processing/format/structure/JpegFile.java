package com.rechain.dao.media.processing.format.structure;

import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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
        if (jpeg.nextMarker() != START_OF_IMAGE) {
            throw new BadFileException(Flaw.DAMAGED);
        }
        boolean hasScan = false;
        for (int marker = jpeg.nextMarker(); marker != END_OF_IMAGE; marker = jpeg.nextMarker()) {
            jpeg.readSegment(marker);
            hasScan |= marker == START_OF_SCAN;
        }
        if (jpeg.width == 0 || !hasScan) {
            throw new BadFileException(Flaw.DAMAGED);
        }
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
        if (length < 2 || length - 2 > file.remaining()) {
            throw new BadFileException(Flaw.DAMAGED);
        }
        ByteBuffer content = file.slice(file.position(), length - 2);
        file.position(file.position() + length - 2);
        if (isFrame(marker)) {
            readFrameHeader(marker, content);
        } else if (marker == METADATA && !hasExif && begins(content, EXIF)) {
            // Some programs add a second EXIF segment. Browsers take the first.
            hasExif = true;
            orientation = Exif.orientation(content.position(EXIF.length));
        } else if (marker == PROFILE && begins(content, ICC)) {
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
        if (content.remaining() < 6 || width != 0) {
            throw new BadFileException(Flaw.DAMAGED);
        }
        // Accepts 8-bit baseline, extended and progressive JPEGs; the other kinds are rare.
        boolean isCommon = marker <= 0xc2 && content.get(0) == 8;
        height = content.getShort(1) & 0xffff;
        width = content.getShort(3) & 0xffff;
        // A height of 0 means that it follows the first scan, which we do not support.
        if (!isCommon || height == 0) {
            throw new BadFileException(Flaw.NOT_SUPPORTED);
        }
        if (width == 0) {
            throw new BadFileException(Flaw.DAMAGED);
        }
    }

    private static boolean begins(ByteBuffer content, byte[] text) {
        return content.remaining() >= text.length
                && content.slice(0, text.length).equals(ByteBuffer.wrap(text));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
