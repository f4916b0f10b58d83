package com.rechain.dao.proposal.proposal.lifecycle.voting;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.publish;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of the news that voting-service sends about secret votes. */
@QuarkusTest
class SecretVoteEventsIT {
    BackingServices backing;
    FakeUserService users;

    @ParameterizedTest
    @CsvSource({
        "NOT_OPENED, Too few trustees",
        "NODES_FAILED, nodes",
        "SUPPLY_MISMATCH, add up",
        "TOO_MANY_HOLDERS, too many holders"
    })
    void aFailedVoteCancelsItsProposalWithTheReason(String reason, String words) {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID id = created(author, draft(space.id()));
        publish(author, id);

        send(
                "vote.failed.v1",
                id,
                "{\"proposalId\":\"%s\",\"spaceId\":\"%s\",\"reason\":\"%s\"}"
                        .formatted(id, space.id(), reason));

        assertThat(next("proposal.canceled.v1", id)).contains(words);
        assertThat(
                        given().header("Freshness-Token", now())
                                .get(PROPOSAL, id)
                                .jsonPath()
                                .getString("state"))
                .isEqualTo("CANCELED");
    }

    @Test
    void theCallForTrusteesIsPassedOn() {
        UUID space = UUID.randomUUID();
        String payload =
                "{\"spaceId\":\"%s\",\"task\":\"BEGIN\",\"userIds\":[\"%s\"]}"
                        .formatted(space, UUID.randomUUID());

        send("trustees.needed.v1", space, payload);

        assertThat(JsonPath.from(next("trustees.asked.v1", space)).getMap(""))
                .isEqualTo(JsonPath.from(payload).getMap(""));
    }

    private void send(String type, UUID key, String payload) {
        EventContract.assertKept(type, payload);
        new FakeServiceEvents().send("voting-events", UUID.randomUUID(), type, key, payload);
    }

    private String next(String type, UUID key) {
        String payload = new KafkaProbe(backing).await("proposal-events", type, key).value();
        EventContract.assertKept(type, payload);
        return payload;
    }
}
