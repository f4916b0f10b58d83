package com.rechain.dao.user.spaces.meeting;

import com.rechain.dao.test.fake.FakeMeeting;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.user.support.Mailbox;
import com.rechain.dao.user.support.Person;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;

/**
 * A meeting whose notice is sent, in a private space. Its chair and its teller are plain members.
 */
record TestMeeting(UUID space, FakeMeeting fake, Person owner, Person chair, Person teller) {

    static TestMeeting noticed(FakeProposalService proposals, Mailbox mailbox) {
        Person owner = mailbox.aConfirmedPerson();
        Person chair = Person.create();
        Person teller = Person.create();
        UUID space = owner.founds("PRIVATE");
        owner.puts(space, chair, Map.of("role", "MEMBER")).then().statusCode(201);
        owner.puts(space, teller, Map.of("role", "MEMBER")).then().statusCode(201);
        return new TestMeeting(
                space,
                proposals.meetings().notice(space, "HALL", chair.id(), chair.id(), teller.id()),
                owner,
                chair,
                teller);
    }

    String ofSpace(String route) {
        return "/api/v1/spaces/" + space + route;
    }

    String path(String route) {
        return ofSpace("/meetings/" + fake.id() + route);
    }

    void finished(Duration ago) {
        fake.json()
                .put("state", "FINISHED")
                .putArray("steps")
                .addObject()
                .put("kind", "FINISHED")
                .put("at", Instant.now().minus(ago).truncatedTo(ChronoUnit.SECONDS).toString());
    }
}
