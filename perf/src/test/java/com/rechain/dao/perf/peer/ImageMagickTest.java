package com.rechain.dao.perf.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageMagickTest {
    @TempDir private Path folder;

    private ImageMagick program;

    @BeforeEach
    void find() throws IOException {
        try {
            program = ImageMagick.in(folder.resolve("new"));
        } catch (MissingToolException e) {
            abort(e.getMessage());
        }
    }

    @Test
    void anotherProgramWithItsNameCountsAsMissing() throws IOException {
        Path other =
                Files.writeString(folder.resolve("convert"), "#!/bin/sh\necho GraphicsMagick\n");
        Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rwx------"));

        assertThatThrownBy(() -> ImageMagick.of(other, folder))
                .isInstanceOf(MissingToolException.class)
                .hasMessage(other + " is not ImageMagick (apt-get install imagemagick)");
    }

    @Test
    void aPictureIsShrunkToThreeWidths() throws IOException, InterruptedException {
        byte[] picture = picture(2000, 1000);

        assertThat(program.measure(2, () -> picture).getTotalCount()).isEqualTo(2);

        for (int width : new int[] {400, 800, 1600}) {
            assertThat(folder.resolve("new/" + width + ".webp")).isNotEmptyFile();
            BufferedImage jpeg = ImageIO.read(folder.resolve("new/" + width + ".jpeg").toFile());
            assertThat(jpeg.getWidth()).isEqualTo(width);
            assertThat(jpeg.getHeight()).isEqualTo(width / 2);
        }
    }

    @Test
    void aPictureIsNeverEnlarged() throws IOException, InterruptedException {
        byte[] picture = picture(500, 100);

        program.measure(1, () -> picture);

        assertThat(ImageIO.read(folder.resolve("new/1600.jpeg").toFile()).getWidth())
                .isEqualTo(500);
    }

    @Test
    void whatItCannotReadIsAFailure() {
        assertThatThrownBy(() -> program.measure(1, () -> new byte[] {1, 2, 3}))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("ImageMagick failed: ");
    }

    private static byte[] picture(int width, int height) throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB), "png", png);
        return png.toByteArray();
    }
}
