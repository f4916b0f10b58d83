package com.rechain.dao.media.processing.picture.worker.vips;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.EncodedPicture.Variant;
import com.rechain.dao.media.processing.picture.TestPictures;
import com.rechain.dao.media.processing.picture.worker.encoder.EncoderTest;
import com.rechain.dao.media.processing.picture.worker.encoder.VariantEncoder;
import com.rechain.dao.media.processing.picture.worker.system.NativeLibrary;
import java.lang.foreign.Arena;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs where libvips is installed, as it is in the images. */
class VipsEncoderIT extends EncoderTest {
    private static VariantEncoder encoder;

    @BeforeEach
    void load() {
        try {
            if (encoder == null) {
                encoder = new VipsEncoder();
            }
        } catch (IllegalArgumentException e) {
            abort("needs libvips (apt-get install libvips42): " + e.getMessage());
        }
    }

    @Override
    protected VariantEncoder encoder() {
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

    @ParameterizedTest(name = "{0} by {1} pixels")
    @CsvSource({"1600, 640, 1", "400, 300, 2"})
    void theEffortThatWasChosenIsUsed(int width, int height, int effort) {
        byte[] picture = TestPictures.noise(width, height);

        Variant largest = encoder.encode(FileType.PNG, picture).variants().getFirst();

        assertThat(largest.bytes()).isEqualTo(webp(picture, effort));
    }

    private static byte[] webp(byte[] png, int effort) {
        NativeLibrary vips = NativeLibrary.load(VipsEncoder.LIBRARY);
        try (Arena arena = Arena.ofConfined();
                VipsImage picture = VipsImage.open(vips, arena.allocateFrom(JAVA_BYTE, png), "")) {
            return WebpMetadataRemover.removeFrom(
                    picture.save(
                            "vips_webpsave_buffer", VipsEncoder.WEBP_QUALITY, "effort", effort));
        }
    }
}
