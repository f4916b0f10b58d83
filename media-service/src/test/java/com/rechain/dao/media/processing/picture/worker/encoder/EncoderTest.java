package com.rechain.dao.media.processing.picture.worker.encoder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.EncodedPicture;
import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.processing.picture.EncodedPicture.Variant;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import com.rechain.dao.media.processing.picture.TestPictures;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What both encoders must do. */
public abstract class EncoderTest {
    /** What compression may change of a colour. */
    private static final Offset<Integer> ABOUT = within(12);

    protected abstract VariantEncoder encoder();

    @Test
    void aLargePictureGetsAllWidthsInBothFormats() throws IOException {
        EncodedPicture picture = encode(FileType.JPEG, TestPictures.jpeg(2000, 1000));

        assertThat(picture.width()).isEqualTo(2000);
        assertThat(picture.height()).isEqualTo(1000);
        assertThat(picture.variants())
                .extracting(Variant::width, Variant::format)
                .containsExactlyInAnyOrder(
                        tuple(400, Format.WEBP),
                        tuple(400, Format.JPEG),
                        tuple(800, Format.WEBP),
                        tuple(800, Format.JPEG),
                        tuple(1600, Format.WEBP),
                        tuple(1600, Format.JPEG));
        for (Variant variant : picture.variants()) {
            BufferedImage image = decode(variant);
            assertThat(image.getWidth()).isEqualTo(variant.width());
            assertThat(image.getHeight()).isEqualTo(variant.width() / 2);
            assertColour(image, 0.2, 0.5, Color.RED);
            assertColour(image, 0.8, 0.5, Color.BLUE);
        }
    }

    @Test
    void aPictureNeverGrows() throws IOException {
        EncodedPicture picture = encode(FileType.PNG, TestPictures.png(1000, 10));

        assertThat(decode(picture, 1600, Format.WEBP).getWidth()).isEqualTo(1000);
        assertThat(decode(picture, 800, Format.WEBP).getWidth()).isEqualTo(800);
        assertThat(decode(picture, 800, Format.WEBP).getHeight()).isEqualTo(8);
    }

    @Test
    void aPictureOfOnePixelIsEncoded() throws IOException {
        EncodedPicture picture = encode(FileType.PNG, TestPictures.png(1, 1));

        assertThat(decode(picture, 400, Format.JPEG).getWidth()).isEqualTo(1);
        assertThat(picture.colour()).isEqualTo("0000ff");
    }

    @Test
    void aLongScreenshotStaysWide() throws IOException {
        EncodedPicture picture = encode(FileType.PNG, TestPictures.png(1170, 14_000));

        BufferedImage image = decode(picture, 1600, Format.JPEG);
        assertThat(image.getWidth()).isEqualTo(914);
        for (double y = 0.001; y < 1; y += 0.0997) {
            assertColour(image, 0.2, y, Color.RED);
            assertColour(image, 0.8, y, Color.BLUE);
        }
    }

    @Test
    void aVeryLongPictureBecomesNarrower() throws IOException {
        EncodedPicture picture = encode(FileType.PNG, TestPictures.png(500, 40_000));

        BufferedImage image = decode(picture, 800, Format.WEBP);
        assertThat(image.getHeight()).isEqualTo(16_383);
        assertThat(image.getWidth()).isEqualTo(205);
    }

    /** The colours at the left, right, top and bottom, after the picture was turned upright. */
    @ParameterizedTest(name = "held as {0}")
    @CsvSource({
        "1, RED, BLUE, 80, 40",
        "2, BLUE, RED, 80, 40",
        "3, BLUE, RED, 80, 40",
        "4, RED, BLUE, 80, 40",
        "5, RED, BLUE, 40, 80",
        "6, RED, BLUE, 40, 80",
        "7, BLUE, RED, 40, 80",
        "8, BLUE, RED, 40, 80",
    })
    void picturesAreTurnedUpright(int orientation, String first, String last, int width, int height)
            throws IOException {
        byte[] held = TestPictures.held(orientation, TestPictures.jpeg(80, 40));

        EncodedPicture picture = encode(FileType.JPEG, held);

        assertThat(picture.width()).isEqualTo(width);
        assertThat(picture.height()).isEqualTo(height);
        BufferedImage image = decode(picture, 400, Format.JPEG);
        assertThat(image.getWidth()).isEqualTo(width);
        boolean isTurned = orientation >= 5;
        assertColour(image, isTurned ? 0.5 : 0.2, isTurned ? 0.2 : 0.5, colour(first));
        assertColour(image, isTurned ? 0.5 : 0.8, isTurned ? 0.8 : 0.5, colour(last));
    }

    @Test
    void theFirstOfTwoOrientationsCounts() {
        byte[] held = TestPictures.held(1, TestPictures.held(6, TestPictures.jpeg(80, 40)));

        assertThat(encode(FileType.JPEG, held).width()).isEqualTo(80);
    }

    @ParameterizedTest
    @CsvSource({"JPEG", "PNG"})
    void picturesThatGetClearerWhileTheyLoadAreComplete(FileType type) {
        EncodedPicture plain = encode(type, TestPictures.detailed(type.name(), false));

        EncodedPicture progressive = encode(type, TestPictures.detailed(type.name(), true));

        assertThat(progressive.variants().getFirst().bytes())
                .isEqualTo(plain.variants().getFirst().bytes());
    }

    @Test
    void metadataIsRemoved() {
        byte[] described = TestPictures.held(1, TestPictures.jpeg(500, 400));
        byte[] commented =
                TestPictures.withSegment(0xfe, TestPictures.ascii("taken by me"), described);

        EncodedPicture picture = encode(FileType.JPEG, commented);

        assertThat(picture.variants())
                .isNotEmpty()
                .allSatisfy(variant ->
                        assertThat(new String(variant.bytes(), StandardCharsets.ISO_8859_1))
                                .doesNotContain("taken", "Exif", "EXIF"));
    }

    static Stream<byte[]> transparencyStaysInWebpAndIsWhiteInJpeg() {
        return Stream.of(
                TestPictures.transparentPng(1000, 100),
                TestPictures.transparentPalettePng(1000, 100));
    }

    @ParameterizedTest
    @MethodSource
    void transparencyStaysInWebpAndIsWhiteInJpeg(byte[] png) throws IOException {
        EncodedPicture picture = encode(FileType.PNG, png);

        BufferedImage webp = decode(picture, 400, Format.WEBP);
        assertThat(new Color(webp.getRGB(380, 20), true).getAlpha()).isZero();
        assertThat(new Color(webp.getRGB(20, 20), true).getAlpha()).isEqualTo(255);
        assertColour(decode(picture, 400, Format.JPEG), 0.9, 0.5, Color.WHITE);
        assertColour(decode(picture, 400, Format.JPEG), 0.1, 0.5, Color.RED);
    }

    @Test
    void rareButValidPicturesAreEncoded() {
        List<EncodedPicture> pictures =
                List.of(
                        encode(FileType.JPEG, TestPictures.progressiveJpeg(900, 300)),
                        encode(FileType.PNG, TestPictures.greyPng(900, 300)),
                        encode(FileType.WEBP, TestPictures.webp(900, 300)),
                        encode(FileType.PNG, TestPictures.resource("wide-gamut.png")));

        assertThat(pictures).allSatisfy(picture -> assertThat(picture.variants()).isNotEmpty());
    }

    @Test
    void damagedPicturesAreRefused() {
        byte[] jpeg = TestPictures.jpeg(800, 600);
        byte[] half = Arrays.copyOf(jpeg, jpeg.length / 2);
        byte[] png = TestPictures.pngThatClaims(100, 100);

        assertRefused(PictureRefusal.DAMAGED, FileType.JPEG, half);
        assertRefused(PictureRefusal.DAMAGED, FileType.PNG, png);
    }

    @Test
    void aPictureOfAnotherTypeIsNotDecoded() {
        byte[] gif =
                Base64.getDecoder()
                        .decode("R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7");

        assertRefused(PictureRefusal.DAMAGED, FileType.PNG, gif);
    }

    @Test
    void tooManyPixelsAreNotDecoded() {
        byte[] bomb = TestPictures.pngThatClaims(50_000, 50_000);

        assertRefused(PictureRefusal.TOO_MANY_PIXELS, FileType.PNG, bomb);
    }

    private EncodedPicture encode(FileType type, byte[] received) {
        return encoder().encode(type, received);
    }

    private void assertRefused(PictureRefusal refusal, FileType type, byte[] received) {
        assertThatExceptionOfType(PictureRefusedException.class)
                .isThrownBy(() -> encode(type, received))
                .extracting(PictureRefusedException::refusal)
                .isEqualTo(refusal);
    }

    private static BufferedImage decode(EncodedPicture picture, int width, Format format)
            throws IOException {
        return decode(
                picture.variants().stream()
                        .filter(variant -> variant.width() == width && variant.format() == format)
                        .findFirst()
                        .orElseThrow());
    }

    private static BufferedImage decode(Variant variant) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(variant.bytes()));
    }

    private static Color colour(String name) {
        return name.equals("RED") ? Color.RED : Color.BLUE;
    }

    private static void assertColour(BufferedImage image, double x, double y, Color expected) {
        Color colour =
                new Color(
                        image.getRGB((int) (x * image.getWidth()), (int) (y * image.getHeight())));
        assertThat(colour.getRed()).isCloseTo(expected.getRed(), ABOUT);
        assertThat(colour.getGreen()).isCloseTo(expected.getGreen(), ABOUT);
        assertThat(colour.getBlue()).isCloseTo(expected.getBlue(), ABOUT);
    }
}
