package com.rechain.dao.tally.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.api.Ballot;
import com.rechain.dao.tally.api.BallotBox;
import com.rechain.dao.tally.api.Electorate;
import com.rechain.dao.tally.api.VoteResult;
import com.rechain.dao.tally.api.VoteRules;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.ResultJson;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * The package {@code api} gives the same result as the released API, for every system and preset.
 */
class ApiAgreementTest {
    @Provide
    Arbitrary<RandomVote> votes() {
        return RandomVotes.close();
    }

    @Property(tries = 1000)
    void bothApisWriteTheSameResult(@ForAll("votes") RandomVote vote) {
        List<String> labels = List.of("A", "B", "C", "D").subList(0, vote.options());
        VoteRules rules = VoteRules.fromJson(vote.rules().canonical());
        BallotBox box = BallotBox.of(rules, labels);
        vote.casts()
                .forEach(cast ->
                        box.add(
                                Ballot.fromJson(cast.choice().canonical())
                                        .withWeight(cast.weight())));
        Decision decision = vote.decide(vote.counted());
        ObjectNode expected = ResultJson.of(vote.rules(), labels, RandomVote.ELIGIBLE, decision);
        expected.put("decidedBy", DecidedBy.of(expected).name());

        VoteResult result =
                box.result(
                        Electorate.builder(
                                        RandomVote.ELIGIBLE.voters(), RandomVote.ELIGIBLE.weight())
                                .build());

        assertThat(rules.hash()).isEqualTo(vote.rules().hash());
        assertThat(result.toJson()).isEqualTo(CanonicalJson.text(expected));
        assertThat(result.outcome().code()).isEqualTo(decision.verdict().name());
        assertThat(result.decidedBy().code()).isEqualTo(expected.path("decidedBy").asText());
        assertThat(result.winners()).isEqualTo(decision.winners());
        assertThat(result.tied()).isEqualTo(decision.tied());
        assertThat(result.castWeight()).isEqualTo(decision.cast().weight());
        assertThat(result.quorum().isReached()).isEqualTo(decision.quorum().holds());
        assertThat(result.approval().isPresent()).isEqualTo(decision.approval().isPresent());
    }
}
