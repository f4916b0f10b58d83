package com.rechain.dao.voting.overview.voters;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.electorate.store.ListedVoter;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The list of those who may vote. */
@QuarkusTest
class VoterListIT {
    FakeUserService users;

    @Inject Votes votes;

    @Test
    void hasEveryVoterOnceWithTheWeightsOfTheStart() {
        FakeSpace space = users.aSpace();
        VoterClient ada = VoterClient.of(space.aMember(1_250));
        VoterClient bob = VoterClient.of(space.aMember(20));
        UUID absent = space.aMember(7);
        space.delegate(bob.userId(), ada.userId(), "SPACE", 10_000);
        Proposal proposal = votes.open(Proposal.running(space.id()));
        space.aMember(3);
        bob.cast(proposal, 1).then().statusCode(201);

        JsonPath first = ada.get("/electorate/voters?limit=2", proposal).jsonPath();
        String cursor = first.getString("nextCursor");
        JsonPath last = ada.get("/electorate/voters?limit=2&cursor=" + cursor, proposal).jsonPath();

        assertThat(last.getString("nextCursor")).isNull();
        assertThat(
                        Stream.of(first, last)
                                .flatMap(page -> page.getList("items", ListedVoter.class).stream()))
                .containsExactlyInAnyOrder(
                        new ListedVoter(ada.userId(), "1250", "20", null, null, null),
                        new ListedVoter(bob.userId(), "20", "0", null, null, null),
                        new ListedVoter(absent, "7", "0", null, null, null));
    }
}
