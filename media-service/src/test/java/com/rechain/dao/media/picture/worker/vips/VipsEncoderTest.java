package com.rechain.dao.media.picture.worker.vips;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.rechain.dao.media.picture.worker.encoder.Encoder;
import com.rechain.dao.media.picture.worker.encoder.EncoderTest;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs where libvips is installed, as it is in the images. */
class VipsEncoderTest extends EncoderTest {
    private static Encoder encoder;

    @BeforeAll
    static void load() {
        try {
            encoder = new VipsEncoder();
        } catch (IllegalArgumentException e) {
            abort("libvips is not installed: " + e.getMessage());
        }
    }

    @Override
    protected Encoder encoder() {
        return encoder;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "large with much detail, 1600000, 386000, 1",
        "large and smooth, 3145728, 320000, 2",
        "small with much detail, 343440, 91000, 2"
    })
    void onlyLargePicturesWithMuchDetailGetLessEffort(
            String name, long pixels, int jpegBytes, int effort) {
        assertThat(VipsEncoder.webpEffort(pixels, jpegBytes)).isEqualTo(effort);
    }
}
