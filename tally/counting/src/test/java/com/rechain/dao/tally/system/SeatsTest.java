package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.Seeds;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeatsTest {

    private static final int OPTIONS = 4;
    private final SingleTransferableVote system = new SingleTransferableVote();

    @Test
    void aSurplusIsPassedOnFromAllBallotsInEqualParts() {
        // 30 of weight, 2 seats: the quota is 11. Option 1 has 18, so 7 of 18 parts go on.
        Decision decision =
                decide(rules("{\"seats\":\"2\"}"), "[1,2]*12", "[1,3]*6", "[3]*7", "[4]*5");
        Trace.Round first = ((Trace.Rounds) decision.trace()).rounds().getFirst();

        assertThat(first.elected()).containsExactly(1);
        assertThat(first.transfer().share()).hasToString("7/18");
        Trace.Round second = ((Trace.Rounds) decision.trace()).rounds().get(1);
        assertThat(second.standing())
                .extracting(one -> one.option() + ":" + one.weight())
                .containsExactly("1:11", "2:14/3", "3:28/3", "4:5");
        assertThat(decision.winners()).containsExactly(1, 3);
        assertThat(decision.verdict()).isEqualTo(Verdict.SUCCEEDED);
    }

    @Test
    void anOptionWithoutWeightIsNotElected() {
        Decision decision = decide(rules("{\"seats\":\"3\"}"), "[2]*5");

        assertThat(decision.winners()).containsExactly(2);
        assertThat(decide(rules("{\"seats\":\"2\"}")).verdict()).isEqualTo(Verdict.DEFEATED);
    }

    @Test
    void theTieBreakOfTheRulesDecidesBetweenEqualOptions() {
        String[] ballots = {"[1]*5", "[2]*3", "[3]*3", "[4,2]*3"};

        assertThat(decide(rules("{\"seats\":\"2\",\"tieBreak\":\"LISTED\"}"), ballots).winners())
                .containsExactly(1, 4);
        assertThat(decide(rules("{\"seats\":\"2\",\"tieBreak\":\"REVERSED\"}"), ballots).winners())
                .containsExactly(1, 2);
        Rules drawn = rules("{\"seats\":\"2\",\"tieBreak\":\"SEEDED\",\"seed\":\"block 7\"}");
        assertThat(decide(drawn, ballots)).isEqualTo(decide(drawn, ballots));
    }

    @ParameterizedTest
    @CsvSource({"DEFEAT, DEFEATED", "STATUS_QUO, TIED", "RUNOFF, TIED"})
    void aTieForTheOnlySeatIsDecidedByTheRulesForTies(String ties, Verdict verdict) {
        Rules rules = rules("{\"seats\":\"1\"}", ",\"ties\":\"%s\"".formatted(ties));

        Decision decision = decide(rules, "[1]*3", "[3]*3", "[4,3]*1", "[4,1]*1");

        assertThat(decision.verdict()).isEqualTo(verdict);
        assertThat(decision.tied()).containsExactly(1, 3);
        assertThat(decision.winners()).isEmpty();
    }

    @Test
    void optionsEliminatedOnlyByTheListAreStillTied() {
        Decision decision = decide(rules("{\"seats\":\"1\"}"), "[1]*2", "[2]*2", "[4]*2");

        assertThat(decision.tied()).containsExactly(1, 2, 4);
        assertThat(decision.scores())
                .extracting(Object::toString)
                .containsExactly("2", "2", "0", "2");
    }

    @Test
    void aTieForTheLastSeatLeavesTheOthersElected() {
        String[] ballots = {"[1]*5", "[2]*2", "[3]*2"};

        Decision open = decide(rules("{\"seats\":\"2\"}"), ballots);
        String draw = ",\"ties\":\"SEEDED_DRAW\",\"tieSeed\":\"block 7\"";
        Decision drawn = decide(rules("{\"seats\":\"2\"}", draw), ballots);

        assertThat(open.verdict()).isEqualTo(Verdict.SUCCEEDED);
        assertThat(open.winners()).containsExactly(1);
        assertThat(open.tied()).containsExactly(2, 3);
        assertThat(drawn.winners()).containsExactly(1, Seeds.draw("block 7", List.of(2, 3)));
    }

    @Test
    void drawsFillAllSeatsThatTiedOptionsCompeteFor() {
        String draw = ",\"ties\":\"SEEDED_DRAW\",\"tieSeed\":\"block 7\"";

        Decision decision =
                decide(rules("{\"seats\":\"2\"}", draw), "[1]*1", "[2]*1", "[3]*1", "[4]*1");

        assertThat(decision.tied()).containsExactly(1, 2, 3, 4);
        assertThat(decision.winners()).hasSize(2).doesNotHaveDuplicates();
        assertThat(decision.drawn()).contains(decision.winners().getFirst());
    }

    @Test
    void earlierRoundsCanDecideTheLastSeat() {
        // 3 has gained what 1 had from the beginning.
        Decision decision = decide(rules("{\"seats\":\"1\"}"), "[1]*3", "[3]*2", "[4,3]*1");

        assertThat(decision.winners()).containsExactly(1);
        assertThat(((Trace.Rounds) decision.trace()).rounds())
                .extracting(Trace.Round::tieBreak)
                .contains("EARLIER_ROUNDS");
    }

    @Test
    void fiveHundredEqualOptionsAreDecidedInTime() {
        Eligible eligible = new Eligible(BigInteger.TEN, 10);
        Tally none = system.emptyTally(500);

        Decision decision =
                assertTimeoutPreemptively(
                        Duration.ofSeconds(30),
                        () -> system.decide(none, 500, rules("{\"seats\":\"5\"}"), eligible));

        assertThat(decision.verdict()).isEqualTo(Verdict.DEFEATED);
    }

    @Test
    void aVoteNeedsMoreOptionsThanSeats() {
        assertThat(system.checkOptions(3, rules("{\"seats\":\"2\"}")))
                .isInstanceOf(Parsed.Accepted.class);
        var refused = (Parsed.Refused<Integer>) system.checkOptions(2, rules("{\"seats\":\"2\"}"));
        assertThat(refused.faults())
                .extracting(Fault::place, Fault::rule)
                .containsExactly(tuple("rules.method.seats", "fewer-than-options"));
    }

    private Decision decide(Rules rules, String... ballots) {
        Tally tally = system.emptyTally(OPTIONS);
        for (String ballot : ballots) {
            String[] parts = ballot.split("\\*");
            JsonNode choice = StrictJson.parse(parts[0]).orElseThrow();
            var valid = (BallotCheck.Valid) system.check(choice, OPTIONS, rules);
            tally.add(valid.choice(), new BigInteger(parts[1]));
        }
        return system.decide(tally, OPTIONS, rules, new Eligible(BigInteger.valueOf(100), 100));
    }

    private static Rules rules(String method) {
        return rules(method, "");
    }

    private static Rules rules(String method, String rest) {
        JsonNode partial = StrictJson.parse("{\"method\":" + method + rest + "}").orElseThrow();
        return Rules.parseWithDefaults(SystemName.STV, partial).orElseThrow();
    }
}
