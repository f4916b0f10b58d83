package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.Seeds;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tick up to some candidates; those with the most votes are elected. */
class SeatElectionTest {
    private static final String HALF =
            "\"approval\":{\"comparison\":\"GT\",\"numerator\":\"1\",\"denominator\":\"2\",\"base\":";

    @Test
    void theMostVotesWinInTheirOrder() {
        assertThat(result("\"ties\":\"DEFEAT\"", 0, 4, 9, 2, 7))
                .isEqualTo("SUCCEEDED SEATS [2,4] tied [] too few []");
    }

    @Test
    void aTieWithinTheSeatsIsNone() {
        assertThat(result("\"ties\":\"RUNOFF\"", 0, 7, 7, 2, 0))
                .isEqualTo("SUCCEEDED SEATS [1,2] tied [] too few [4]");
    }

    @Test
    void aTieForTheLastSeatIsNamedAndLeavesItOpen() {
        assertThat(result("\"ties\":\"RUNOFF\"", 0, 9, 4, 4, 1))
                .isEqualTo("SUCCEEDED SEATS [1] tied [2,3] too few []");
    }

    @Test
    void aDrawFillsIt() {
        assertThat(result("\"ties\":\"SEEDED_DRAW\",\"tieSeed\":\"x\"", 0, 9, 4, 4, 1))
                .isEqualTo(
                        "SUCCEEDED SEATS [1,"
                                + Seeds.draw("x", List.of(2, 3))
                                + "] tied [2,3] too few []");
    }

    @ParameterizedTest
    @CsvSource({"DEFEAT,DEFEATED", "STATUS_QUO,TIED", "RUNOFF,TIED"})
    void aTieForAllSeatsFollowsTheRule(String ties, String outcome) {
        assertThat(result("\"ties\":\"" + ties + '"', 0, 4, 4, 4, 1))
                .isEqualTo(outcome + " TIE [] tied [1,2,3] too few []");
    }

    @Test
    void eachNeedsTheMajorityAndBlankBallotsCountOnlyIfTheRulesSaySo() {
        assertThat(result(HALF + "\"FOR_AGAINST\"}", 4, 6, 4, 3, 1))
                .isEqualTo("SUCCEEDED SEATS [1,2] tied [] too few [3,4]");
        assertThat(result(HALF + "\"CAST\"}", 4, 6, 4, 3, 1))
                .isEqualTo("SUCCEEDED SEATS [1] tied [] too few [2,3,4]");
        assertThat(result(HALF + "\"CAST\"}", 4, 5, 4, 3, 1))
                .isEqualTo("DEFEATED APPROVAL [] tied [] too few [1,2,3,4]");
    }

    @Test
    void aBallotNamesAtMostAsManyAsThereAreSeatsUnlessTheRulesSayMore() {
        JsonNode three = StrictJson.parse("[1,2,3]").orElseThrow();

        assertThat(new Approval().check(three, 4, rules("{\"method\":{\"seats\":\"2\"}}")))
                .isInstanceOf(BallotCheck.Invalid.class);
        assertThat(
                        new Approval()
                                .check(
                                        three,
                                        4,
                                        rules(
                                                "{\"method\":{\"seats\":\"2\",\"mostApprovals\":\"3\"}}")))
                .isInstanceOf(BallotCheck.Valid.class);
    }

    @Test
    void oneCandidateIsEnoughForAnyNumberOfSeats() {
        Rules rules =
                rules(
                        "{\"method\":{\"seats\":\"3\",\"shuffled\":true,\"secondRound\":true},\"defaultOption\":{}}");

        assertThat(new Approval().checkOptions(2, rules)).isInstanceOf(Parsed.Accepted.class);
        assertThat(new Approval().checkOptions(1, rules)).isInstanceOf(Parsed.Refused.class);
        assertThat(Rules.parse(rules.canonical()).orElseThrow()).isEqualTo(rules);
    }

    /** Ten ballots fill two seats. */
    private static String result(String more, long blank, long... votes) {
        Rules rules = rules("{\"method\":{\"none\":true,\"seats\":\"2\"}," + more + "}");
        Eligible all = new Eligible(BigInteger.TEN, 10);
        Sums sums =
                new Sums(
                        LongStream.of(votes).mapToObj(BigInteger::valueOf).toList(),
                        BigInteger.valueOf(blank),
                        new Count(BigInteger.TEN, 10));
        JsonNode result =
                ResultJson.of(
                        rules,
                        List.of("A", "B", "C", "D"),
                        all,
                        new Approval().decide(sums, rules, all));
        return "%s %s %s tied %s too few %s"
                .formatted(
                        result.path("outcome").asText(),
                        DecidedBy.of(result),
                        result.path("winners"),
                        result.path("tied"),
                        result.at("/election/tooFew"));
    }

    private static Rules rules(String json) {
        return Rules.parseWithDefaults(SystemName.APPROVAL, StrictJson.parse(json).orElseThrow())
                .orElseThrow();
    }
}
