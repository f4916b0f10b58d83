package com.rechain.dao.notification.facts.backfill;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A platform that is older than notification-service: no event tells of its space and proposal. */
@QuarkusTest
class BackfillIT {
    private static final String TITLE = "Fund the harbour library";

    FakeUserService users;
    FakeProposalService proposals;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;
    @Inject ProposalBackfill backfill;

    private final UUID id = UUID.randomUUID();
    private final UUID author = UUID.randomUUID();
    private final UUID owner = UUID.randomUUID();
    private final UUID gone = UUID.randomUUID();
    private final List<UUID> voters = Stream.generate(UUID::randomUUID).limit(3).toList();
    private FakeSpace space;
    private final Events events = new Events();

    @BeforeEach
    void anOldSpace() {
        space = users.aSpace();
        Stream.concat(voters.stream(), Stream.of(gone))
                .forEach(voter -> space.add(voter, "MEMBER", BigInteger.ONE));
        users.people().addToRoster(space.id(), owner, "OWNER", true);
        users.people().addToRoster(space.id(), gone, "MEMBER", false);
        voting.missingVoters(id, Stream.concat(voters.stream(), Stream.of(gone)).toList());
    }

    @Test
    void aVoteThatBeginsAfterTheInstallationIsToldFromItsStartToItsResult() {
        proposals.vote(id, space.id(), author, TITLE, null, Events.inHours(12));

        events.proposals().started(id, space.id(), Events.now());
        for (UUID voter : voters) {
            assertThat(new Inbox(voter).awaitOne("VOTE_OPENED"))
                    .containsEntry("proposalTitle", TITLE);
        }
        events.proposals().concluded(id, space.id(), "SUCCEEDED");
        voters.forEach(voter -> new Inbox(voter).awaitOne("RESULT"));

        assertThat(new Inbox(gone).of("VOTE_OPENED")).isEmpty();
        assertThat(new Inbox(gone).of("RESULT")).isEmpty();
    }

    @Test
    void theVotersOfARunningVoteAreRemindedButNotToldThatItBegan() {
        Instant startedAt = Events.now().minus(Duration.ofDays(3));
        // The reminder is due now.
        proposals.vote(id, space.id(), author, TITLE, startedAt, Events.inHours(24));

        readRunningVotes();

        voters.forEach(voter -> new Inbox(voter).awaitOne("VOTE_ENDS_SOON"));
        readRunningVotes();
        events.proposals().concluded(id, space.id(), "DEFEATED");
        for (UUID voter : voters) {
            new Inbox(voter).awaitOne("RESULT");
            assertThat(new Inbox(voter).of("VOTE_ENDS_SOON")).hasSize(1);
            assertThat(new Inbox(voter).of("VOTE_OPENED")).isEmpty();
        }
    }

    @Test
    void aMailThatWasRequestedBeforeTheInstallationIsSent() {
        UUID link = UUID.randomUUID();
        users.links().link(link, "OPEN");
        String address = link + "@people.example";

        events.accounts()
                .mailRequested(
                        "CONFIRM_ADDRESS",
                        link,
                        address,
                        "en",
                        Events.now().minus(Duration.ofDays(400)));

        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> mailbox.getMailsSentTo(address).size() == 1);
    }

    @Test
    void thoseWhoRunTheSpaceAreToldOfWhatIsNewAndNotOfWhatIsOld() {
        proposals.vote(id, space.id(), author, TITLE, null, Events.inHours(12));

        events.comments().reported(id, space.id(), gone, Events.now().minus(Duration.ofDays(400)));
        events.comments().reported(id, space.id(), author, Events.now());

        // Events of one proposal stay in order, so the old one has been looked at before.
        assertThat(new Inbox(owner).awaitOne("MODERATION"))
                .containsEntry("actorId", author.toString());
    }

    @Test
    void delegatesOfBeforeAreToldOnlyOfChanges() {
        UUID before = voters.get(0);
        UUID still = voters.get(1);
        space.delegate(author, before, "SPACE", 5_000);
        space.delegate(author, still, "SPACE", 5_000);

        events.spaces().delegated(space.id(), author, List.of(still, voters.get(2)));

        assertThat(new Inbox(before).awaitOne("DELEGATION")).containsEntry("variant", "TAKEN_BACK");
        assertThat(new Inbox(voters.get(2)).awaitOne("DELEGATION"))
                .containsEntry("variant", "GIVEN");
        assertThat(new Inbox(still).of("DELEGATION")).isEmpty();
    }

    /** As at the first start. */
    private void readRunningVotes() {
        Sql.of("UPDATE installation SET votes_read = FALSE, votes_read_until = NULL")
                .update(primary);
        while (backfill.importNextPage()) {
            // Repeat until everything is read.
        }
    }
}
