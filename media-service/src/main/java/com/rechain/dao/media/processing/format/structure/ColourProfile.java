package com.rechain.dao.media.processing.format.structure;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Extracts a picture's ICC colour profile. A picture without one is sRGB. An unreadable profile
 * counts as none, as in browsers. The profile's content is not validated here.
 */
public final class ColourProfile {
    /** Profiles of cameras and screens have a few kilobytes, those of printers up to 3 MB. */
    private static final int MAX_BYTES = 4 << 20;

    private static final int PNG_PROFILE = 0x69434350; // iCCP
    private static final int PNG_SRGB = 0x73524742; // sRGB
    private static final int PNG_POINTS = 0x6348524d; // cHRM
    private static final int PNG_EXPONENT = 0x67414d41; // gAMA
    private static final int PNG_PIXELS = 0x49444154; // IDAT
    private static final int LONGEST_NAME = 80;

    private ColourProfile() {}

    public static Optional<byte[]> ofJpeg(ByteBuffer file) {
        return joined(JpegFile.profile(file.duplicate()));
    }

    /** Renames the profile in a complete JPEG, so that decoders do not find it. */
    public static void hideInJpeg(ByteBuffer file) {
        JpegFile.profile(file.duplicate()).forEach(part -> part.put(0, (byte) '-'));
    }

    /** The profile in a complete PNG, or else the one from {@link #ofPngGamma}. */
    public static Optional<byte[]> ofPng(ByteBuffer file) {
        ByteBuffer packed = PngFile.find(file, PNG_PROFILE, PNG_PIXELS);
        return packed == null ? ofPngGamma(file) : unpacked(packed);
    }

    /** A profile built from the gAMA and cHRM chunks, which a PNG can have instead. */
    public static Optional<byte[]> ofPngGamma(ByteBuffer file) {
        ByteBuffer exponent = PngFile.find(file, PNG_EXPONENT, PNG_PIXELS);
        if (exponent == null
                || exponent.remaining() < 4
                || PngFile.find(file, PNG_PROFILE, PNG_PIXELS) != null
                || PngFile.find(file, PNG_SRGB, PNG_PIXELS) != null) {
            return Optional.empty();
        }
        return buildProfile(exponent.getInt(), PngFile.find(file, PNG_POINTS, PNG_PIXELS));
    }

    public static Optional<byte[]> ofWebp(ByteBuffer file) {
        return WebpFile.profile(file.duplicate().order(ByteOrder.LITTLE_ENDIAN))
                .flatMap(profile -> joined(List.of(profile)));
    }

    private static Optional<byte[]> buildProfile(int inverseExponent, @Nullable ByteBuffer points) {
        double exponent = 100_000.0 / inverseExponent;
        // No real picture has an exponent outside this range.
        if (exponent < 0.2 || exponent > 5) {
            return Optional.empty();
        }
        PngChromaticities colours = new PngChromaticities(exponent);
        if (points != null && points.remaining() >= 32) {
            double[] values = new double[8];
            for (int i = 0; i < values.length; i++) {
                values[i] = points.getInt() / 100_000.0;
            }
            colours = new PngChromaticities(exponent, values);
        }
        return colours.areSrgb() || !colours.areValid()
                ? Optional.empty()
                : Optional.of(colours.profile());
    }

    /** Inflates an iCCP chunk, after its name and compression method (always 0). */
    private static Optional<byte[]> unpacked(ByteBuffer packed) {
        int start = 0;
        while (start < Math.min(LONGEST_NAME, packed.limit()) && packed.get(start) != 0) {
            start++;
        }
        if (start + 2 > packed.limit()) {
            return Optional.empty();
        }
        ByteArrayOutputStream profile = new ByteArrayOutputStream();
        byte[] part = new byte[1 << 14];
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(packed.position(start + 2));
            while (!inflater.finished()) {
                int length = inflater.inflate(part);
                if (length == 0 || profile.size() + length > MAX_BYTES) {
                    return Optional.empty();
                }
                profile.write(part, 0, length);
            }
        } catch (DataFormatException e) {
            return Optional.empty();
        }
        return Optional.of(profile.toByteArray());
    }

    private static Optional<byte[]> joined(List<ByteBuffer> parts) {
        int length = parts.stream().mapToInt(ByteBuffer::remaining).sum();
        if (length == 0 || length > MAX_BYTES) {
            return Optional.empty();
        }
        ByteBuffer profile = ByteBuffer.allocate(length);
        parts.forEach(profile::put);
        return Optional.of(profile.array());
    }
}
