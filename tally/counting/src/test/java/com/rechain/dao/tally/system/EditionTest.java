package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Edition;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Votes with frozen rules that have no edition are counted as they were announced. */
class EditionTest {

    @Test
    void inTheFirstEditionTheListDecidesTheLastSeat() {
        Rules announced = announced(SystemName.STV, "{\"ties\":\"STATUS_QUO\"}");

        Decision decision = decide(announced, "[1]", "[2]");

        assertThat(decision.verdict()).isEqualTo(Verdict.SUCCEEDED);
        assertThat(decision.winners()).containsExactly(2);
        assertThat(decision.tied()).isEmpty();
        assertThat(tieBreaks(decision)).containsExactly("", "EARLIER_ROUNDS", "");
        assertThat(decide(announced.renewed(), "[1]", "[2]").verdict()).isEqualTo(Verdict.TIED);
    }

    @Test
    void inTheFirstEditionOptionsEliminatedByTheListAreNotTied() {
        Rules announced = announced(SystemName.RANKED_CHOICE, "{}");

        assertThat(decide(announced, "[1]", "[2]", "[3]").tied()).containsExactly(2, 3);
        assertThat(decide(announced.renewed(), "[1]", "[2]", "[3]").tied())
                .containsExactly(1, 2, 3);
    }

    @Test
    void inTheFirstEditionADrawIsRecordedEvenIfHalfIsEnough() {
        Rules announced =
                announced(
                        SystemName.BASIC,
                        "{\"ties\":\"SEEDED_DRAW\",\"tieSeed\":\"x\",\"approval\":{\"base\":\"FOR_AGAINST\",\"comparison\":\"GE\",\"numerator\":\"1\",\"denominator\":\"2\"}}");

        assertThat(decide(announced, "1", "2").drawn()).isPresent();
        assertThat(decide(announced.renewed(), "1", "2").drawn()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(value = SystemName.class, names = "BUDGET", mode = EnumSource.Mode.EXCLUDE)
    void rulesAreReadAsTheyWereWritten(SystemName system) {
        Rules usual = Rules.defaultsFor(system);
        Rules announced = announced(system, "{}");

        assertThat(Rules.parse(usual.canonical()).orElseThrow()).isEqualTo(usual);
        assertThat(Rules.parse(announced.canonical()).orElseThrow()).isEqualTo(announced);
        assertThat(announced.canonical()).doesNotContain("edition");
        assertThat(Rules.parseWithDefaults(system, announced.toJson()).orElseThrow())
                .isEqualTo(announced);
        assertThat(announced.renewed()).isEqualTo(usual);
    }

    @Test
    void onlySystemsThatAnEditionChangedNameTheirEdition() {
        assertThat(Rules.defaultsFor(SystemName.BASIC).toJson().has("edition")).isFalse();
        assertThat(Rules.defaultsFor(SystemName.STV).toJson().path("edition").asText())
                .isEqualTo(Edition.CURRENT.code());
    }

    /** Complete rules as they were frozen before there were editions. */
    private static Rules announced(SystemName system, String partial) {
        ObjectNode json =
                Rules.parseWithDefaults(system, StrictJson.parse(partial).orElseThrow())
                        .orElseThrow()
                        .toJson();
        json.remove("edition");
        return Rules.parse(json).orElseThrow();
    }

    private static Decision decide(Rules rules, String... ballots) {
        VotingSystem system = VotingSystem.of(rules.system());
        Tally tally = system.emptyTally(3);
        for (String ballot : ballots) {
            var choice = StrictJson.parse(ballot).orElseThrow();
            var valid = (BallotCheck.Valid) system.check(choice, 3, rules);
            tally.add(valid.choice(), BigInteger.ONE);
        }
        return system.decide(tally, 3, rules, new Eligible(BigInteger.TEN, 10));
    }

    private static List<String> tieBreaks(Decision decision) {
        return ((Trace.Rounds) decision.trace())
                .rounds().stream().map(Trace.Round::tieBreak).toList();
    }
}
