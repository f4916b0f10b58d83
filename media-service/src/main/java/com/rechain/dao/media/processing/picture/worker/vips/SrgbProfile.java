package com.rechain.dao.media.processing.picture.worker.vips;

import com.rechain.dao.media.processing.picture.worker.encoder.PictureRefusedException;
import com.rechain.dao.media.processing.picture.worker.system.NativeLibrary;
import java.util.stream.IntStream;

/**
 * Recognises the many variants of the sRGB profile by testing that they change no colour. That lets
 * us skip the conversion, which takes longer than decoding a JPEG. Browsers embed such a profile in
 * every picture that they write.
 */
final class SrgbProfile {
    private static final int STEPS = 16;
    private static final int ROUNDING = 1;
    private static final byte[] COLOURS = colours();

    private SrgbProfile() {}

    static boolean isSrgb(NativeLibrary vips, byte[] profile) {
        try (VipsImage row = VipsImage.row(vips, COLOURS);
                VipsImage described = row.withProfile(profile);
                VipsImage converted = described.convertedToSrgb("srgb")) {
            byte[] after = converted.pixels();
            return after.length == COLOURS.length
                    && IntStream.range(0, after.length)
                            .map(i -> Byte.toUnsignedInt(after[i]) - Byte.toUnsignedInt(COLOURS[i]))
                            .allMatch(change -> Math.abs(change) <= ROUNDING);
        } catch (PictureRefusedException e) {
            return false;
        }
    }

    /** A test pattern with all combinations of 16 levels of red, green and blue. */
    private static byte[] colours() {
        byte[] values = new byte[3 * STEPS * STEPS * STEPS];
        int step = 255 / (STEPS - 1);
        for (int colour = 0; colour < values.length / 3; colour++) {
            values[3 * colour] = (byte) (step * (colour / (STEPS * STEPS)));
            values[3 * colour + 1] = (byte) (step * (colour / STEPS % STEPS));
            values[3 * colour + 2] = (byte) (step * (colour % STEPS));
        }
        return values;
    }
}
