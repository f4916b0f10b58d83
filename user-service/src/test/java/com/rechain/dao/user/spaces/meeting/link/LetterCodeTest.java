package com.rechain.dao.user.spaces.meeting.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LetterCodeTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "01VM-9QXD-4TBW-H3R1",
                " o1vm 9qxd 4tbw h3rl\n",
                "OIUM9QXD4TBWH3Ri",
                "٠١VM–٩QXD–٤TBW–H٣R١",
                "０１ＶＭ.9QXD.4TBW.H3R1"
            })
    void typingIsForgiven(String typed) {
        assertThat(LetterCode.parse(typed).map(LetterCode::printed))
                .contains("01VM-9QXD-4TBW-H3R1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "01VM-9QXD-4TBW-H3R", "01VM-9QXD-4TBW-H3R12", "01VM-9QXD-4TBW-H3Rж"})
    void anotherFormIsNoCode(String typed) {
        assertThat(LetterCode.parse(typed)).isEmpty();
    }

    @Test
    void eachOfSixteenSymbolsHasFiveBits() {
        List<LetterCode> codes = Stream.generate(LetterCode::random).limit(1_000).toList();

        assertThat(codes)
                .doesNotHaveDuplicates()
                .allSatisfy(code -> assertThat(LetterCode.parse(code.printed())).contains(code));
        assertThat(codes.stream().flatMapToInt(code -> code.symbols().chars()).distinct())
                .hasSize(32);
    }
}
