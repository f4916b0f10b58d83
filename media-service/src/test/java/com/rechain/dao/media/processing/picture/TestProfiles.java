package com.rechain.dao.media.processing.picture;

import static com.rechain.dao.media.processing.picture.TestPictures.ascii;
import static com.rechain.dao.media.processing.picture.TestPictures.chunk;
import static com.rechain.dao.media.processing.picture.TestPictures.join;

import java.awt.color.ColorSpace;
import java.awt.color.ICC_Profile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.DeflaterOutputStream;

/** Adds colour profiles to pictures, and other data that says which colours are meant. */
public final class TestProfiles {
    /** Where the first chunk of a PNG ends, and where that of a WebP begins. */
    private static final int PNG_HEADER_END = 33;

    private static final int LENGTH = 400;
    private static final int WEBP_CONTAINER_LENGTH = 12;

    private TestProfiles() {}

    /** The profile of most phones. */
    public static byte[] displayP3() {
        return TestPictures.resource("display-p3.icc");
    }

    /** A profile that changes nothing, as browsers write one. */
    public static byte[] srgb() {
        return ICC_Profile.getInstance(ColorSpace.CS_sRGB).getData();
    }

    /** A profile for grey pictures, whose values are as bright as they are large. */
    public static byte[] linearGrey() {
        ByteBuffer profile = ByteBuffer.allocate(LENGTH);
        profile.putInt(LENGTH).putInt(0).putInt(0x02400000).put(ascii("mntrGRAYXYZ "));
        profile.position(36).put(ascii("acsp"));
        profile.position(68).putInt(0xf6d6).putInt(0x10000).putInt(0xd32d);
        profile.position(128).putInt(2);
        profile.put(ascii("wtpt")).putInt(156).putInt(20);
        profile.put(ascii("kTRC")).putInt(176).putInt(12);
        profile.put(ascii("XYZ ")).putInt(0).putInt(0xf6d6).putInt(0x10000).putInt(0xd32d);
        profile.put(ascii("curv")).putInt(0).putInt(0);
        // libvips ignores profiles that are packed to very few bytes.
        for (int i = 192; i < LENGTH; i++) {
            profile.put(i, (byte) (i * i * 31 >> 3));
        }
        return profile.array();
    }

    public static byte[] inJpeg(byte[] profile, byte[] jpeg) {
        byte[] part = join(ascii("ICC_PROFILE\0"), new byte[] {1, 1}, profile);
        return TestPictures.withSegment(0xe2, part, jpeg);
    }

    public static byte[] inPng(byte[] profile, byte[] png) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
            out.write(profile);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return withChunk("iCCP", join(ascii("a name\0\0"), packed.toByteArray()), png);
    }

    /** Adds a chunk of numbers to a PNG. */
    public static byte[] withNumbers(String type, byte[] png, int... numbers) {
        ByteBuffer content = ByteBuffer.allocate(numbers.length * 4);
        content.asIntBuffer().put(numbers);
        return withChunk(type, content.array(), png);
    }

    /** Adds a chunk to a PNG, behind its header. */
    public static byte[] withChunk(String type, byte[] content, byte[] png) {
        return join(
                Arrays.copyOf(png, PNG_HEADER_END),
                chunk(type, content),
                Arrays.copyOfRange(png, PNG_HEADER_END, png.length));
    }

    /** For a WebP of 32 x 32 pixels that has nothing but those. */
    public static byte[] inWebp(byte[] profile, byte[] webp) {
        byte[] size = {0x20, 0, 0, 0, 31, 0, 0, 31, 0, 0};
        byte[] changed =
                join(
                        Arrays.copyOf(webp, WEBP_CONTAINER_LENGTH),
                        ascii("VP8X\n\0\0\0"),
                        size,
                        ascii("ICCP"),
                        little(profile.length),
                        profile,
                        Arrays.copyOfRange(webp, WEBP_CONTAINER_LENGTH, webp.length));
        System.arraycopy(little(changed.length - 8), 0, changed, 4, 4);
        return changed;
    }

    private static byte[] little(int number) {
        return ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(number).array();
    }
}
