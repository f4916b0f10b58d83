package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** For any rules and ballots, a result names what decided it, and its numbers agree. */
class DecidedByPropertyTest {

    @Property(tries = 5000)
    void aResultNamesWhatDecidedIt(@ForAll("votes") RandomVote vote) {
        Decision decision = vote.decide(vote.counted());
        DecidedBy by = DecidedBy.of(result(vote, decision));

        switch (decision.verdict()) {
            case SUCCEEDED -> assertSuccess(by, decision);
            case DEFEATED -> assertDefeat(by, vote, decision);
            case NO_QUORUM -> assertThat(by).isEqualTo(DecidedBy.QUORUM);
            case TIED -> assertThat(by).isEqualTo(DecidedBy.TIE);
            case VETOED -> assertThat(by).isEqualTo(DecidedBy.VETO);
            case SURVEY_DONE -> assertThat(by).isEqualTo(DecidedBy.SURVEY);
        }
    }

    private static void assertSuccess(DecidedBy by, Decision decision) {
        boolean drawn = decision.drawn().isPresent() && decision.drawn().equals(decision.winner());
        assertThat(by == DecidedBy.DRAW).isEqualTo(drawn);
        assertThat(by)
                .isIn(
                        DecidedBy.APPROVAL,
                        DecidedBy.NO_OBJECTION,
                        DecidedBy.LEAD,
                        DecidedBy.SEATS,
                        DecidedBy.BUDGET,
                        DecidedBy.DRAW);
    }

    /** A defeat is by a bar that is missed, or by something that is no comparison. */
    private static void assertDefeat(DecidedBy by, RandomVote vote, Decision decision) {
        boolean budget = vote.rules().system() == SystemName.BUDGET;
        switch (by) {
            case OBJECTION -> assertThat(decision.quorum().holds()).isTrue();
            case APPROVAL ->
                    assertThat(budget || !decision.approval().orElseThrow().holds()).isTrue();
            case MINIMUM_APPROVAL ->
                    assertThat(decision.bars().minimum().orElseThrow().holds()).isFalse();
            case TIE -> assertThat(decision.tied()).hasSizeGreaterThan(1);
            case DRAW -> assertThat(decision.drawn()).contains(Basic.AGAINST);
            case DEFAULT_OPTION ->
                    assertThat(vote.rules().provisions().defaultOption()).isNotNull();
            case NO_SUPPORT -> assertThat(supports(vote)).isFalse();
            case BUDGET -> assertThat(budget).isTrue();
            case SURVEY, QUORUM, NO_OBJECTION, VETO, LEAD, SEATS ->
                    throw new AssertionError(by + " is no reason for a defeat");
        }
    }

    private static boolean supports(RandomVote vote) {
        return vote.rules().system() == SystemName.BASIC
                ? vote.casts().stream().anyMatch(cast -> cast.choice().canonical().equals("1"))
                : !vote.casts().isEmpty();
    }

    private static JsonNode result(RandomVote vote, Decision decision) {
        List<String> labels =
                IntStream.rangeClosed(1, vote.options()).mapToObj(Integer::toString).toList();
        return ResultJson.of(vote.rules(), labels, RandomVote.ELIGIBLE, decision);
    }

    @Provide
    Arbitrary<RandomVote> votes() {
        return RandomVotes.close();
    }
}
