package com.rechain.dao.tally.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TileTest {
    @ParameterizedTest
    @CsvSource({
        "0/000, 0, 0, 256",
        "0/x001/x234/067, 0, 1234067, 256",
        "2/x001/000.p/8, 2, 1000, 8",
        "entries/999.p/255, -1, 999, 255"
    })
    void aTileHasItsPath(String path, int level, long index, int width) {
        assertThat(Tile.parse(path)).contains(new Tile(level, index, width));
        assertThat(new Tile(level, index, width).path()).isEqualTo(path);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0/0",
                "0/x000/001",
                "0/001/002",
                "0/000.p/0",
                "0/000.p/08",
                "0/000.p/256",
                "0/000.p/257",
                "8/000",
                "00/000",
                "0/000/",
                "0/x001/x001/x001/x001/x001/x001/x001/001"
            })
    void noOtherSpellingIsATile(String path) {
        assertThat(Tile.parse(path)).isEmpty();
    }

    @Test
    void theLastTileOfEachLevelIsPartial() {
        assertThat(Tile.of(Tile.ENTRIES, 273, 70_000).width()).isEqualTo(112);
        assertThat(Tile.of(0, 272, 70_000).width()).isEqualTo(256);
        assertThat(Tile.of(1, 1, 70_000).width()).isEqualTo(17);
        assertThat(Tile.of(2, 0, 70_000).width()).isEqualTo(1);
    }
}
