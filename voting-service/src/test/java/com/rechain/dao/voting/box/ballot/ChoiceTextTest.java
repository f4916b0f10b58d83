package com.rechain.dao.voting.box.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.voting.box.Box;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ChoiceTextTest {
    private static final Instant START = Instant.parse("2026-05-01T10:00:00Z");

    @Test
    void optionsAreNamed() {
        assertThat(text(SystemName.SINGLE_CHOICE, "2")).isEqualTo("Copper");
        assertThat(text(SystemName.APPROVAL, "[1,3]")).isEqualTo("Slate; Reed");
        assertThat(text(SystemName.SCHULZE, "[2,1,3]")).isEqualTo("Copper > Slate > Reed");
        assertThat(text(SystemName.WEIGHTED, "{\"1\":3,\"3\":1}")).isEqualTo("Slate: 3; Reed: 1");
    }

    private static String text(SystemName system, String choice) {
        Rules rules = Rules.defaultsFor(system);
        Box box =
                new Box(
                        UUID.randomUUID(),
                        UUID.randomUUID(),
                        List.of("Slate", "Copper", "Reed"),
                        rules,
                        rules.hash(),
                        START,
                        START.plusSeconds(600),
                        START,
                        List.of(),
                        null);
        return ChoiceText.of(box, choice);
    }
}
