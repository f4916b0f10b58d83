package com.rechain.dao.perf.workload;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.awt.geom.AffineTransform;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;

/** Pictures to upload, with as much detail as photographs. The same seed gives the same picture. */
public final class Photographs {
    private static final int WIDTH = 4000;
    private static final int HEIGHT = 3000;

    /** About 5 MB. */
    private static final float CAMERA_QUALITY = 0.93f;

    /** The longest side and the quality that {@code web/src/files/upload/shrink.ts} chooses. */
    private static final int SENT_LONG_SIDE = 2048;

    private static final float SENT_QUALITY = 0.85f;

    private static final int START_OF_IMAGE = 2;
    private static final short PROFILE_MARKER = (short) 0xffe2;

    /** An EXIF segment whose orientation tag rotates the picture 90 degrees clockwise. */
    private static final byte[] EXIF_ROTATION =
            HexFormat.of()
                    .parseHex(
                            "ffe10022457869660000" // the segment's marker, length and name
                                    + "4d4d002a000000080001" // one entry follows
                                    + "011200030000000100060000" // the orientation is 6
                                    + "00000000"); // no other directory

    private Photographs() {}

    /** A JPEG as a phone stores it: 12 megapixels, about 5 MB, with an EXIF rotation. */
    public static byte[] original(long seed) {
        return withSegment(
                EXIF_ROTATION, jpeg(LandscapePainter.draw(WIDTH, HEIGHT, seed), CAMERA_QUALITY));
    }

    /**
     * The same picture as the web app sends it: an upright JPEG, 2,048 pixels high, with the sRGB
     * colour profile that browsers add.
     */
    public static byte[] shrunken(long seed) {
        BufferedImage original = LandscapePainter.draw(WIDTH, HEIGHT, seed);
        int width = SENT_LONG_SIDE * HEIGHT / WIDTH;
        BufferedImage upright =
                new BufferedImage(width, SENT_LONG_SIDE, BufferedImage.TYPE_INT_RGB);
        AffineTransform turn = AffineTransform.getTranslateInstance(width, 0);
        turn.quadrantRotate(1);
        turn.scale((double) SENT_LONG_SIDE / WIDTH, (double) SENT_LONG_SIDE / WIDTH);
        Graphics2D pen = upright.createGraphics();
        pen.setRenderingHint(
                RenderingHints.KEY_INTERPOLATION, RenderingHints.VALUE_INTERPOLATION_BILINEAR);
        pen.drawImage(original, turn, null);
        pen.dispose();
        return withSegment(srgbProfile(), jpeg(upright, SENT_QUALITY));
    }

    /**
     * Appends a number to make the file unique, because the platform deduplicates equal files.
     * Decoders ignore bytes after the picture's end.
     */
    public static byte[] numbered(byte[] picture, long number) {
        return ByteBuffer.allocate(picture.length + Long.BYTES)
                .put(picture)
                .putLong(number)
                .array();
    }

    private static byte[] withSegment(byte[] segment, byte[] jpeg) {
        return ByteBuffer.allocate(jpeg.length + segment.length)
                .put(jpeg, 0, START_OF_IMAGE)
                .put(segment)
                .put(jpeg, START_OF_IMAGE, jpeg.length - START_OF_IMAGE)
                .array();
    }

    private static byte[] srgbProfile() {
        byte[] name = "ICC_PROFILE\0\1\1".getBytes(StandardCharsets.US_ASCII); // part 1 of 1
        byte[] profile = ICC_Profile.getInstance(ColorSpace.CS_sRGB).getData();
        int length = Short.BYTES + name.length + profile.length;
        return ByteBuffer.allocate(Short.BYTES + length)
                .putShort(PROFILE_MARKER)
                .putShort((short) length)
                .put(name)
                .put(profile)
                .array();
    }

    private static byte[] jpeg(BufferedImage picture, float quality) {
        ImageWriter writer = ImageIO.getImageWritersByMIMEType("image/jpeg").next();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var out = new MemoryCacheImageOutputStream(bytes)) {
            ImageWriteParam param = writer.getDefaultWriteParam();
            param.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            param.setCompressionQuality(quality);
            writer.setOutput(out);
            writer.write(null, new IIOImage(picture, null, null), param);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }
}
