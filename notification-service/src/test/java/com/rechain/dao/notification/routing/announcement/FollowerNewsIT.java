package com.rechain.dao.notification.routing.announcement;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In a token space, the followers are told of a vote, and not its electorate. */
@QuarkusTest
class FollowerNewsIT {
    FakeUserService users;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;
    @Inject Members members;
    @Inject Phrases phrases;

    private final Events events = new Events();
    private final UUID id = UUID.randomUUID();
    private FakeSpace space;
    private Inbox admin;

    @BeforeEach
    void aTokenVote() {
        space = users.aSpace();
        admin = new Inbox(space.aMember("ADMIN", 0));
        events.spaces().spaceCreated(space.id(), admin.userId(), "Harbour");
        events.spaces().joined(space.id(), admin.userId());
        admin.awaitOne("JOINED");
        events.proposals().publishedByToken(id, space.id(), admin.userId(), "A grant");
        voting.answer(
                id,
                "turnout",
                "{\"voters\":9,\"totalWeight\":\"9\",\"ballots\":0,\"castWeight\":\"0\"}");
    }

    @Test
    void followersAreToldWithoutABallotLinkAndOnlyHoldersAmongThemAreReminded() {
        UUID holder = follower();
        UUID withoutMail = follower();
        UUID withoutTokens = follower();
        UUID represented = follower();
        UUID former = follower();
        members.store(space.id(), former, "MEMBER", false);
        String holders = users.people().addContact(holder, "en", "Ada");
        String others = users.people().addContact(withoutTokens, "en", "Ben");
        users.people().addWithoutAddress(withoutMail);
        users.links().setBallotLinksStatus(id, 200);
        voting.represented(represented);
        voting.missingVoters(
                id, List.of(holder, withoutMail, represented, former, UUID.randomUUID()));
        UUID[] followers = {admin.userId(), holder, withoutMail, withoutTokens, represented};
        SentMails sent = new SentMails(mailbox);

        events.proposals().started(id, space.id(), Events.now());
        assertThat(told("VOTE_OPENED")).containsExactlyInAnyOrder(followers);
        for (String address : List.of(holders, others)) {
            assertThat(sent.await(address, "Voting is open: A grant").getText())
                    .contains("Holders can vote with their wallet", "/p/" + id + "#vote\n")
                    .doesNotContain("Do not forward");
        }

        admin.request().post("/api/v1/proposals/{id}/turnout/reminders", id).then().statusCode(202);
        assertThat(told("VOTE_ENDS_SOON")).containsExactlyInAnyOrder(holder, withoutMail);
        assertThat(sent.await(holders, "You have not voted").getText())
                .contains("/p/" + id + "#vote\n");

        events.proposals().concluded(id, space.id(), "DEFEATED");
        assertThat(told("RESULT")).containsExactlyInAnyOrder(followers);
        assertThat(sent.await(others, "Rejected").getText()).contains("/p/" + id + "\n");
        assertThat(users.links().ballotLinkCalls(id)).isEmpty();
    }

    @Test
    void adminsPageThroughTheMissingFollowersPastManyWithoutAVote() {
        events.proposals().started(id, space.id(), Events.now());
        told("VOTE_OPENED");
        List<UUID> many = IntStream.rangeClosed(1, 1_003).mapToObj(i -> new UUID(1, i)).toList();
        members.add(
                space.id(),
                many.stream().map(one -> new Members.Member(one, "MEMBER", true)).toList());
        voting.missingVoters(id, List.of(new UUID(0, 1), many.get(1_001), many.get(1_002)));

        JsonPath first = missing("");
        JsonPath last = missing("&cursor=" + first.getString("nextCursor"));

        assertThat(first.getUUID("items[0].voterId")).isEqualTo(many.get(1_001));
        assertThat(last.getUUID("items[0].voterId")).isEqualTo(many.get(1_002));
        assertThat(last.getString("nextCursor")).isNull();
    }

    @Test
    void theAuthorLearnsInTheirLanguageWhyTheVoteFailed() {
        String address = users.people().addContact(admin.userId(), "de", "Ada");

        events.proposals()
                .canceled(
                        id, space.id(), new UUID(0, 0), phrases.text(Language.EN, "failure.nodes"));

        assertThat(new SentMails(mailbox).await(address, "A grant").getText())
                .contains(phrases.text(Language.DE, "failure.nodes"));
    }

    private UUID follower() {
        UUID person = space.aMember(0);
        members.store(space.id(), person, "MEMBER", true);
        return person;
    }

    private JsonPath missing(String cursor) {
        return admin.request()
                .get("/api/v1/proposals/{id}/turnout/missing-voters?limit=1" + cursor, id)
                .jsonPath();
    }

    /** The recipients of an announcement, once its last page is told. */
    private List<UUID> told(String kind) {
        Sql told =
                Sql.of("SELECT account_id FROM notification WHERE proposal_id = ? AND kind = ?")
                        .with(id, kind)
                        .add(
                                " AND NOT EXISTS (SELECT 1 FROM announcement WHERE proposal_id = ?)",
                                id);
        return Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> told.ids(primary), ids -> !ids.isEmpty());
    }
}
