package com.rechain.dao.media.processing.picture;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.zip.CRC32;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;

/** Makes pictures for tests, also ones that lie about themselves. */
public final class TestPictures {
    /** The description in the metadata of {@link #held}. */
    public static final String SECRET = "taken at 52.5 N\0";

    private static final byte[] PNG_SIGNATURE = {
        (byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'
    };

    private TestPictures() {}

    /** Red at the left, blue at the right. */
    public static byte[] jpeg(int width, int height) {
        return write(twoColours(width, height, BufferedImage.TYPE_3BYTE_BGR), "jpeg", false);
    }

    public static byte[] progressiveJpeg(int width, int height) {
        return write(twoColours(width, height, BufferedImage.TYPE_3BYTE_BGR), "jpeg", true);
    }

    /** Red at the left; at the right blue that can't be seen. */
    public static byte[] transparentPng(int width, int height) {
        BufferedImage image = twoColours(width, height, BufferedImage.TYPE_4BYTE_ABGR);
        int[] clear = new int[width - width / 2];
        for (int y = 0; y < height; y++) {
            image.getAlphaRaster().setSamples(width / 2, y, clear.length, 1, 0, clear);
        }
        return write(image, "png", false);
    }

    /** Its colours are in a palette, one of which is no colour. */
    public static byte[] transparentPalettePng(int width, int height) {
        byte[] light = {(byte) 255, 0};
        IndexColorModel palette = new IndexColorModel(8, 2, light, new byte[2], new byte[2], 1);
        BufferedImage image =
                new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED, palette);
        for (int x = width / 2; x < width; x++) {
            for (int y = 0; y < height; y++) {
                image.getRaster().setSample(x, y, 0, 1);
            }
        }
        return write(image, "png", false);
    }

    /**
     * A picture with many details.
     *
     * @param isProgressive whether it gets clearer while it loads
     */
    public static byte[] detailed(String format, boolean isProgressive) {
        BufferedImage image = new BufferedImage(160, 120, BufferedImage.TYPE_3BYTE_BGR);
        for (int x = 0; x < image.getWidth(); x++) {
            for (int y = 0; y < image.getHeight(); y++) {
                image.setRGB(x, y, (x / 3) * (y / 3) * 0x10503);
            }
        }
        return write(image, format, isProgressive);
    }

    /** A PNG of random colours, the same each time. */
    public static byte[] noise(int width, int height) {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
        image.setRGB(0, 0, width, height, new Random(1).ints(width * height).toArray(), 0, width);
        return write(image, "png", false);
    }

    public static byte[] png(int width, int height) {
        return write(twoColours(width, height, BufferedImage.TYPE_3BYTE_BGR), "png", false);
    }

    public static byte[] greyPng(int width, int height) {
        return write(twoColours(width, height, BufferedImage.TYPE_BYTE_GRAY), "png", false);
    }

    public static byte[] webp(int width, int height) {
        return write(twoColours(width, height, BufferedImage.TYPE_3BYTE_BGR), "webp", false);
    }

    /**
     * A picture in one colour.
     *
     * @param type of {@link BufferedImage}
     */
    public static byte[] plain(String format, int type, Color colour) {
        BufferedImage image = new BufferedImage(32, 32, type);
        Graphics2D graphics = image.createGraphics();
        graphics.setColor(colour);
        graphics.fillRect(0, 0, 32, 32);
        graphics.dispose();
        return write(image, format, false);
    }

    /** Adds EXIF metadata that tells how the camera was held, and {@link #SECRET}. */
    public static byte[] held(int orientation, byte[] jpeg) {
        int entries = 6 + 8 + 2;
        int end = entries + 2 * 12 + 4;
        ByteBuffer exif = ByteBuffer.allocate(end + SECRET.length());
        exif.put(ascii("Exif\0\0")).put(ascii("MM")).putShort((short) 42).putInt(8);
        exif.putShort((short) 2);
        exif.putShort((short) 0x010e).putShort((short) 2).putInt(SECRET.length()).putInt(end - 6);
        exif.putShort((short) 0x0112).putShort((short) 3).putInt(1).putShort((short) orientation);
        exif.position(end).put(ascii(SECRET));
        return withSegment(0xe1, exif.array(), jpeg);
    }

    /** Adds a segment to the beginning of a JPEG. */
    public static byte[] withSegment(int marker, byte[] content, byte[] jpeg) {
        ByteBuffer changed = ByteBuffer.allocate(jpeg.length + 4 + content.length);
        changed.put(jpeg, 0, 2).put((byte) 0xff).put((byte) marker);
        changed.putShort((short) (content.length + 2)).put(content);
        return changed.put(jpeg, 2, jpeg.length - 2).array();
    }

    /** A PNG with any size in its header, and hardly any pixels. */
    public static byte[] pngThatClaims(int width, int height) {
        ByteBuffer header = ByteBuffer.allocate(13).putInt(width).putInt(height);
        header.put((byte) 8).put((byte) 2);
        return join(
                PNG_SIGNATURE,
                chunk("IHDR", header.array()),
                chunk("IDAT", new byte[] {0x78, (byte) 0x9c, 0x63, 0, 0}),
                chunk("IEND", new byte[0]));
    }

    /** A JPEG with any size in its header. */
    public static byte[] jpegThatClaims(int width, int height) {
        byte[] jpeg = jpeg(16, 16);
        ByteBuffer.wrap(jpeg)
                .putShort(frame(jpeg) + 5, (short) height)
                .putShort(frame(jpeg) + 7, (short) width);
        return jpeg;
    }

    /** Where the frame header of a JPEG begins. */
    public static int frame(byte[] jpeg) {
        for (int at = 2; at < jpeg.length; at += 2 + ByteBuffer.wrap(jpeg).getShort(at + 2)) {
            int marker = jpeg[at + 1] & 0xff;
            if (marker == 0xc0 || marker == 0xc2) {
                return at;
            }
        }
        throw new IllegalArgumentException("A JPEG without a frame");
    }

    /** A file of {@code src/test/resources/pictures}. */
    public static byte[] resource(String name) {
        try (InputStream in = TestPictures.class.getResourceAsStream("/pictures/" + name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    public static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    static byte[] chunk(String type, byte[] content) {
        byte[] named = join(ascii(type), content);
        CRC32 sum = new CRC32();
        sum.update(named);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeInt(content.length);
            out.write(named);
            out.writeInt((int) sum.getValue());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static BufferedImage twoColours(int width, int height, int type) {
        BufferedImage image = new BufferedImage(width, height, type);
        Graphics2D graphics = image.createGraphics();
        graphics.setColor(Color.RED);
        graphics.fillRect(0, 0, width / 2, height);
        graphics.setColor(Color.BLUE);
        graphics.fillRect(width / 2, 0, width - width / 2, height);
        graphics.dispose();
        return image;
    }

    private static byte[] write(BufferedImage image, String format, boolean isProgressive) {
        ImageWriter writer = ImageIO.getImageWritersByFormatName(format).next();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (var out = ImageIO.createImageOutputStream(bytes)) {
            writer.setOutput(out);
            ImageWriteParam param = writer.getDefaultWriteParam();
            if (isProgressive) {
                param.setProgressiveMode(ImageWriteParam.MODE_DEFAULT);
            }
            writer.write(null, new IIOImage(image, null, null), param);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }
}
