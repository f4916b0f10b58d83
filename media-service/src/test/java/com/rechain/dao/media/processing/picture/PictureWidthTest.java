package com.rechain.dao.media.processing.picture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PictureWidthTest {
    @Test
    void theLastWidthHoldsThePictureInItsOwnSize() {
        assertThat(PictureWidth.of(300)).isEqualTo(List.of(400));
        assertThat(PictureWidth.of(400)).isEqualTo(List.of(400));
        assertThat(PictureWidth.of(800)).isEqualTo(List.of(400, 800));
        assertThat(PictureWidth.of(1000)).isEqualTo(List.of(400, 800, 1600));
        assertThat(PictureWidth.of(4000)).isEqualTo(List.of(400, 800, 1600));
    }

    @ParameterizedTest
    @CsvSource({"400,4000,400", "1600,4000,1600", "1600,1000,1600", "1600,800,800", "800,300,400"})
    void aWidthThatIsNotStoredIsTheLargestThatIs(int asked, int pictureWidth, int stored) {
        assertThat(PictureWidth.stored(asked, pictureWidth)).isEqualTo(stored);
        assertThat(PictureWidth.of(pictureWidth)).contains(stored);
    }
}
