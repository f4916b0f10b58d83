package com.rechain.dao.proposal.meeting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.test.backing.SharedBacking;
import com.rechain.dao.test.contract.EventContract;
import com.rechain.dao.test.event.KafkaProbe;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A change of a proxy reaches the topic that notification-service reads. */
@QuarkusTest
class ProxyEventRelayIT {

    @Test
    void everyFieldIsPassedOn() {
        UUID meeting = UUID.randomUUID();
        String changed =
                """
                {"meetingId":"%s","spaceId":"%s","giverId":"%s","holderId":"%s",
                "holds":true,"byOfficer":true,"at":"2027-03-04T18:00:00.123456Z"}
                """
                        .formatted(
                                meeting, UUID.randomUUID(), UUID.randomUUID(), UUID.randomUUID());
        EventContract.assertKept("meeting.proxy-changed.v1", changed);

        new FakeServiceEvents()
                .send(
                        "voting-events",
                        UUID.randomUUID(),
                        "meeting.proxy-changed.v1",
                        meeting,
                        changed);

        String announced =
                new KafkaProbe(SharedBacking.get())
                        .await("proposal-events", "meeting.proxy-announced.v1", meeting)
                        .value();
        EventContract.assertKept("meeting.proxy-announced.v1", announced);
        assertThat(JsonPath.from(announced).getMap(""))
                .isEqualTo(JsonPath.from(changed).getMap(""));
    }
}
