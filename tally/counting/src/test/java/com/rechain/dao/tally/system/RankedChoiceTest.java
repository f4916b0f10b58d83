package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RankedChoiceTest {

    private static final int OPTIONS = 3;
    private final RankedChoice system = new RankedChoice();

    @Test
    void theResultSaysWhenTheListDecidedWhoIsEliminated() {
        Decision decision = decide("{}", "[1]*4", "[2,3]*3", "[3,1]*3");

        assertThat(tieBreaks(decision)).containsExactly("LISTED", "");
        assertThat(decision.winners()).containsExactly(3);
    }

    @Test
    void optionsThatAreEqualInAllRoundsAreTied() {
        Decision decision = decide("{\"ties\":\"STATUS_QUO\"}", "[1]*2", "[2]*2", "[3]*2");

        assertThat(decision.verdict()).isEqualTo(Verdict.TIED);
        assertThat(decision.tied()).containsExactly(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"tieBreak\":\"LISTED\"", "\"leaveFirst\":[1]"})
    void optionsEliminatedByTheRulesAreNotTied(String method) {
        Decision decision =
                decide("{\"method\":{%s}}".formatted(method), "[1]*2", "[2]*2", "[3]*2");

        assertThat(decision.tied()).containsExactly(2, 3);
    }

    @Test
    void withoutBallotsNothingIsDrawn() {
        Decision decision = decide("{\"ties\":\"SEEDED_DRAW\",\"tieSeed\":\"block 7\"}");

        assertThat(decision.verdict()).isEqualTo(Verdict.DEFEATED);
        assertThat(decision.tied()).isEmpty();
    }

    private static List<String> tieBreaks(Decision decision) {
        return ((Trace.Rounds) decision.trace())
                .rounds().stream().map(Trace.Round::tieBreak).toList();
    }

    private Decision decide(String partial, String... ballots) {
        Rules rules =
                Rules.parseWithDefaults(
                                SystemName.RANKED_CHOICE, StrictJson.parse(partial).orElseThrow())
                        .orElseThrow();
        Tally tally = system.emptyTally(OPTIONS);
        for (String ballot : ballots) {
            String[] parts = ballot.split("\\*");
            JsonNode choice = StrictJson.parse(parts[0]).orElseThrow();
            var valid = (BallotCheck.Valid) system.check(choice, OPTIONS, rules);
            tally.add(valid.choice(), new BigInteger(parts[1]));
        }
        return system.decide(tally, OPTIONS, rules, new Eligible(BigInteger.valueOf(100), 100));
    }
}
