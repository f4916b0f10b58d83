package com.rechain.dao.voting.box.electorate.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import com.rechain.dao.voting.support.Hall;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class RegisterHashIT {
    FakeUserService users;
    FakeProposalService proposals;

    @Inject Votes votes;
    @Inject MovableClock clock;
    @Inject Primary primary;

    @Test
    void itHasTheTrueWeightsOfTheExcludedAndOfVotesByHeads() {
        Hall hall = new Hall(proposals, users.aSpace(), "HALL");
        VoterClient ada = hall.member(3);
        UUID byHeads = hall.motion("{\"oneMemberOneVote\":true}");
        List<UUID> motions = List.of(hall.motion(), hall.motion());

        List<JsonNode> logged = new ArrayList<>();
        logged.add(electorate(hall, hall.open(motions.getFirst())));
        logged.add(electorate(hall, hall.open(byHeads, ada)));
        hall.space.setWeight(ada.userId(), Instant.now(), BigInteger.TEN);
        logged.add(electorate(hall, hall.open(motions.getLast(), ada)));

        List<String> hashes =
                logged.stream().map(one -> one.path("registerHash").asText()).toList();
        assertThat(hashes.getFirst())
                .matches("[0-9a-f]{64}")
                .isEqualTo(hashes.get(1))
                .isNotEqualTo(hashes.get(2));
        assertThat(logged)
                .map(one -> one.path("excludedWeight").asText())
                .containsExactly("0", "1", "10");
    }

    private JsonNode electorate(Hall hall, Proposal vote) {
        hall.count(vote, clock, votes);
        return Hall.logged(primary, vote.id(), VoteRecord.Kind.ELECTORATE).getFirst();
    }
}
