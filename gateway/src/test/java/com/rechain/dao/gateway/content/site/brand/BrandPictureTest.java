package com.rechain.dao.gateway.content.site.brand;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrandPictureTest {
    private static final String SVG = "http://www.w3.org/2000/svg";
    private static final int RED = 0xFFFF0000;
    private static final int WHITE = 0xFFFFFFFF;

    /** As Illustrator saves it, with a document type and entities of its own. */
    private static final String DRAWING =
            """
            <?xml version="1.0" encoding="iso-8859-1"?>
            <!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "http://www.w3.org/Graphics/SVG/1.1/DTD/svg11.dtd" [
              <!ENTITY ns_extend "http://ns.adobe.com/Extensibility/1.0/">
            ]>
            <svg xmlns:x="&ns_extend;" xmlns="%s" width="100%%" viewBox="0 0 300 100">
              <style>.a { fill: #ff0000; }</style>
              <title>Müller</title>
              <rect class="a" width="300" height="100"/>
            </svg>
            """
                    .formatted(SVG);

    @Test
    void aDrawingIsSentInUtf8WithoutTheNameOfAnotherEncoding() {
        BrandPicture logo = BrandPicture.read("logo.svg", ("\uFEFF" + DRAWING).getBytes(UTF_16LE));

        assertThat(logo.ratio()).isCloseTo(3, within(0.001));
        assertThat(new String(logo.content(), UTF_8))
                .startsWith("<!DOCTYPE svg")
                .contains("<title>Müller</title>");
    }

    @Test
    void anIconHasTheWholePictureInItsMiddleOnWhite() throws IOException {
        BrandPicture logo = BrandPicture.read("logo.svg", DRAWING.getBytes(UTF_8));

        BufferedImage icon = image(logo.icon(200, 0.9));

        assertThat(icon.getWidth()).isEqualTo(200);
        assertThat(icon.getHeight()).isEqualTo(200);
        // 180 wide and 60 high.
        assertThat(icon.getRGB(100, 100)).isEqualTo(RED);
        assertThat(icon.getRGB(12, 72)).isEqualTo(RED);
        assertThat(icon.getRGB(187, 127)).isEqualTo(RED);
        assertThat(icon.getRGB(8, 100)).isEqualTo(WHITE);
        assertThat(icon.getRGB(100, 67)).isEqualTo(WHITE);
    }

    @Test
    void aLargePhotoIsSentNoLargerThanItIsShown() throws IOException {
        BrandPicture logo = BrandPicture.read("logo.png", png(1200, 600));

        BufferedImage sent = image(logo.content());

        assertThat(logo.ratio()).isEqualTo(2);
        assertThat(sent.getWidth()).isEqualTo(288);
        assertThat(sent.getHeight()).isEqualTo(144);
        assertThat(sent.getRGB(144, 72)).isEqualTo(RED);
    }

    @Test
    void aTallPictureFitsIntoTheIcon() throws IOException {
        BufferedImage icon = image(BrandPicture.read("icon.png", png(100, 200)).icon(200, 1));

        assertThat(icon.getRGB(100, 1)).isEqualTo(RED);
        assertThat(icon.getRGB(45, 100)).isEqualTo(WHITE);
        assertThat(icon.getRGB(155, 100)).isEqualTo(WHITE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    <svg xmlns="SVG" viewBox="0 0 9 9"><rect width="9"       | it is damaged in line 1
                    <html><body>Not found</body></html>                      | it does not begin with <svg
                    <svg viewBox="0 0 9 9"><rect width="9" height="9"/></svg> | it does not begin with <svg
                    not a picture                                            | it is damaged in line 1
                    <svg xmlns="SVG"><rect width="9" height="9"/></svg>       | neither viewBox nor width and height
                    <svg xmlns="SVG" viewBox="0 0 9 9"/>                     | it shows nothing
                    <svg xmlns="SVG" viewBox="0 0 9 9"><image href="a.png" width="9" height="9"/></svg> | must be embedded
                    """)
    void aBrokenDrawingIsRefusedWithTheReason(String source, String reason) {
        byte[] file = source.replace("SVG", SVG).getBytes(UTF_8);

        assertThatThrownBy(() -> BrandPicture.read("logo.svg", file))
                .hasMessageStartingWith(
                        "logo.svg in dao.brand.folder (DAO_BRAND_FOLDER) cannot be used")
                .hasMessageContaining(reason);
    }

    @Test
    void aBrokenPhotoIsRefusedWithTheReason() {
        byte[] half = Arrays.copyOf(png(300, 300), 200);

        assertThatThrownBy(() -> BrandPicture.read("logo.png", half))
                .hasMessageContaining("it is not a PNG picture, or is damaged");
        assertThatThrownBy(() -> BrandPicture.read("logo.png", "GIF89a".getBytes(UTF_8)))
                .hasMessageContaining("it is not a PNG picture, or is damaged");
        assertThatThrownBy(() -> BrandPicture.read("icon.png", png(4001, 4000)))
                .hasMessageContaining("more than 16 million pixels");
    }

    private static byte[] png(int width, int height) {
        BufferedImage image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        Graphics2D target = image.createGraphics();
        target.setColor(Color.RED);
        target.fillRect(0, 0, width, height);
        target.dispose();
        return BrandPicture.png(image);
    }

    private static BufferedImage image(byte[] file) throws IOException {
        return ImageIO.read(new ByteArrayInputStream(file));
    }
}
