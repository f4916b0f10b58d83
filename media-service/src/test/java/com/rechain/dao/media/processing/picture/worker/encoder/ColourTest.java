package com.rechain.dao.media.processing.picture.worker.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.TestPictures;
import com.rechain.dao.media.processing.picture.TestProfiles;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Pictures must look the same in sRGB as they did with their own colours. For both encoders. */
public abstract class ColourTest {
    private static final Color RED = new Color(200, 60, 40);
    private static final Color BROWN = new Color(128, 64, 32);
    private static final Color GREY = new Color(128, 128, 128);
    private static final byte[] PNG = png(RED);
    private static final byte[] JPEG =
            TestPictures.plain("jpeg", BufferedImage.TYPE_3BYTE_BGR, RED);
    private static final byte[] WEBP =
            TestPictures.plain("webp", BufferedImage.TYPE_3BYTE_BGR, RED);
    private static final byte[] CLEAR_PNG =
            TestPictures.plain("png", BufferedImage.TYPE_4BYTE_ABGR, RED);
    private static final byte[] GREY_PNG =
            TestPictures.plain("png", BufferedImage.TYPE_BYTE_GRAY, GREY);
    private static final byte[] GREY_JPEG =
            TestPictures.plain("jpeg", BufferedImage.TYPE_BYTE_GRAY, GREY);

    protected abstract VariantEncoder encoder();

    static Stream<Arguments> converted() {
        byte[] phone = TestProfiles.displayP3();
        byte[] grey = TestProfiles.linearGrey();
        Color same = new Color(217, 42, 23);
        Color lighter = new Color(188, 188, 188);
        return Stream.of(
                arguments("a JPEG", TestProfiles.inJpeg(phone, JPEG), same),
                arguments("a PNG", TestProfiles.inPng(phone, PNG), same),
                arguments("a PNG with opacity", TestProfiles.inPng(phone, CLEAR_PNG), same),
                arguments("a WebP", TestProfiles.inWebp(phone, WEBP), same),
                arguments("a grey JPEG", TestProfiles.inJpeg(grey, GREY_JPEG), lighter),
                arguments("a grey PNG", TestProfiles.inPng(grey, GREY_PNG), lighter),
                arguments("a grey PNG, by a number", linear(GREY_PNG), lighter),
                arguments("a PNG, by a number", linear(png(BROWN)), new Color(188, 137, 99)),
                arguments(
                        "a PNG, by many numbers",
                        adobeRgb(png(new Color(120, 160, 80))),
                        new Color(99, 161, 73)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void converted(String name, byte[] received, Color expected) {
        assertColour(received, expected, 5);
    }

    static Stream<Arguments> ignored() {
        byte[] phone = TestProfiles.displayP3();
        byte[] broken = phone.clone();
        Arrays.fill(broken, 200, broken.length, (byte) 0x55);
        byte[] bomb = new byte[64 << 20];
        return Stream.of(
                arguments("the profile of sRGB", TestProfiles.inJpeg(TestProfiles.srgb(), JPEG)),
                arguments("a broken profile in a JPEG", TestProfiles.inJpeg(broken, JPEG)),
                arguments("a broken profile in a PNG", TestProfiles.inPng(broken, PNG)),
                arguments("a broken profile in a WebP", TestProfiles.inWebp(broken, WEBP)),
                arguments("half a profile", TestProfiles.inPng(Arrays.copyOf(phone, 200), PNG)),
                arguments("no profile", TestProfiles.inPng(new byte[0], PNG)),
                arguments("a name only", TestProfiles.withChunk("iCCP", new byte[] {65}, PNG)),
                arguments("a profile that never ends", TestProfiles.inPng(bomb, PNG)),
                arguments(
                        "a profile for grey pictures",
                        TestProfiles.inJpeg(TestProfiles.linearGrey(), JPEG)),
                arguments("the numbers of sRGB", TestProfiles.withNumbers("gAMA", PNG, 45_455)),
                arguments(
                        "numbers next to sRGB",
                        linear(TestProfiles.withChunk("sRGB", new byte[1], PNG))),
                arguments("the number 0", TestProfiles.withNumbers("gAMA", PNG, 0)),
                arguments(
                        "eight times 0",
                        TestProfiles.withNumbers("cHRM", linear(PNG), 0, 0, 0, 0, 0, 0, 0, 0)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void ignored(String name, byte[] received) {
        assertColour(received, RED, 5);
    }

    static Stream<Arguments> ofPrinters() {
        return Stream.of(
                // Between perfect inks (255, 0, 0 and 55, 156, 156) and those of a typical press.
                arguments("ycck.jpg", new Color(244, 16, 21)),
                arguments("cmyk.jpg", new Color(55, 138, 146)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void ofPrinters(String file, Color expected) {
        assertColour(TestPictures.resource(file), expected, 24);
    }

    private void assertColour(byte[] received, Color expected, int tolerance) {
        FileType type = FileType.of(received).orElseThrow();

        Color colour = Color.decode("#" + encoder().encode(type, received).colour());

        assertThat(colour)
                .matches(
                        actual ->
                                Math.abs(actual.getRed() - expected.getRed()) <= tolerance
                                        && Math.abs(actual.getGreen() - expected.getGreen())
                                                <= tolerance
                                        && Math.abs(actual.getBlue() - expected.getBlue())
                                                <= tolerance,
                        "about " + expected);
    }

    private static byte[] png(Color colour) {
        return TestPictures.plain("png", BufferedImage.TYPE_3BYTE_BGR, colour);
    }

    private static byte[] linear(byte[] png) {
        return TestProfiles.withNumbers("gAMA", png, 100_000);
    }

    private static byte[] adobeRgb(byte[] png) {
        byte[] measured = TestProfiles.withNumbers("gAMA", png, 45_455);
        return TestProfiles.withNumbers(
                "cHRM", measured, 31_270, 32_900, 64_000, 33_000, 21_000, 71_000, 15_000, 6_000);
    }
}
