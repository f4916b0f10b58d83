package com.rechain.dao.media.delivery.serving;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestedFileTest {
    private static final String HASH = "mfrggzdfmztwq2lknnwg23tpobyxe43u";
    private static final String PICTURE = HASH + "-1000x750-a3b18c";

    @ParameterizedTest
    @CsvSource({
        "'', 1600, ",
        "-400, 400, ",
        "-800.webp, 800, WEBP",
        "-1600.jpeg, 1600, JPEG",
        ".webp, 1600, WEBP",
    })
    void aPictureHasWidthsAndFormats(String ending, int width, Format format) {
        RequestedFile file = RequestedFile.parse(PICTURE + ending).orElseThrow();

        assertThat(file.key()).hasToString(PICTURE);
        assertThat(file.width()).isEqualTo(width);
        assertThat(file.format()).isEqualTo(format);
    }

    @Test
    void aSmallPictureIsNotMadeWider() {
        Optional<RequestedFile> file = RequestedFile.parse(HASH + "-300x200-a3b18c-1600");

        assertThat(file.map(RequestedFile::width)).contains(400);
    }

    @Test
    void aDocumentHasNeither() {
        assertThat(RequestedFile.parse(HASH)).isPresent();
        assertThat(RequestedFile.parse(HASH + "-400")).isEmpty();
        assertThat(RequestedFile.parse(HASH + ".webp")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "..",
                "../../etc/passwd",
                PICTURE + "-500",
                PICTURE + ".avif",
                PICTURE + ".svg",
                PICTURE + "/",
                PICTURE + "-400-400",
                "MFRGGZDFMZTWQ2LKNNWG23TPOBYXE43U",
            })
    void everythingElseIsNoFile(String name) {
        assertThat(RequestedFile.parse(name)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "image/avif,image/webp,image/apng,image/*;q=0.8 | WEBP",
                "image/png, IMAGE/WEBP ;q=0.5 | WEBP",
                "image/webp;q=0 | JPEG",
                "image/webp;q=0.0,image/jpeg | JPEG",
                "image/*,*/*;q=0.8 | JPEG",
                " | JPEG",
            })
    void theReaderDecidesOnTheFormat(String accept, Format format) {
        assertThat(RequestedFile.parse(PICTURE).orElseThrow().formatFor(accept)).isEqualTo(format);
    }

    @Test
    void aNamedFormatNeedsNoAccept() {
        assertThat(RequestedFile.parse(PICTURE + ".webp").orElseThrow().formatFor("image/jpeg"))
                .isEqualTo(Format.WEBP);
    }
}
