package com.rechain.dao.notification.routing.announcement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what voters are told of a vote, from its start to its result. */
@QuarkusTest
class VoteNewsIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String TITLE = "Fund the harbour library";

    FakeUserService users;
    FakeVotingService voting;
    @Inject Proposals proposals;
    @Inject MockMailbox mailbox;

    private final UUID id = UUID.randomUUID();
    private final UUID author = UUID.randomUUID();
    // More than two pages.
    private final List<UUID> voters = Stream.generate(UUID::randomUUID).limit(5).toList();
    private FakeSpace space;
    private final Events events = new Events();

    @BeforeEach
    void aSpaceWithVoters() {
        space = users.aSpace();
        voters.forEach(voter -> space.add(voter, "MEMBER", BigInteger.ONE));
        voting.missingVoters(id, voters);
        events.spaces().spaceCreated(space.id(), author, space.name());
    }

    @Test
    void everyVoterIsToldOnceThatAVoteBegins() {
        events.proposals().published(id, space.id(), author, TITLE, Events.inHours(12));
        UUID started = events.proposals().started(id, space.id(), Events.now());
        voters.forEach(voter -> new Inbox(voter).awaitOne("VOTE_OPENED"));

        // Kafka delivers the event again, and another one with the same meaning.
        events.proposals().started(started, id, space.id(), Events.now());
        events.proposals().started(id, space.id(), Events.now());
        events.proposals().concluded(id, space.id(), "SUCCEEDED");

        for (UUID voter : voters) {
            assertThat(new Inbox(voter).awaitOne("RESULT"))
                    .containsEntry("variant", "SUCCEEDED")
                    .containsEntry("proposalTitle", TITLE)
                    .containsEntry("spaceName", space.name());
            assertThat(new Inbox(voter).of("VOTE_OPENED")).hasSize(1);
            assertThat(new Inbox(voter).of("VOTE_ENDS_SOON")).isEmpty();
        }
    }

    @Test
    void thoseWhoHaveVotedAreToldOnceOfEachWithdrawalSinceTheStart() {
        voting.missingVoters(id, List.of());
        String address = users.people().addContact(voters.getFirst(), "en", "Ada");
        events.proposals().published(id, space.id(), author, TITLE, Events.inHours(12));
        events.proposals().started(id, space.id(), Events.now());

        events.proposals().withdrawn(id, space.id(), 1, "Early", Events.inHours(-1));
        events.proposals().withdrawn(id, space.id(), 2, "Noor", Events.now());
        assertThat(new SentMails(mailbox).await(address, "Noor has withdrawn").getText())
                .contains("change your ballot");
        events.proposals().withdrawn(id, space.id(), 2, "Noor", Events.now());
        events.proposals().withdrawn(id, space.id(), 3, "ليلى", Events.now());

        for (UUID voter : voters) {
            assertThat(new Inbox(voter).await("VOTE_OPENED", 2))
                    .extracting(one -> one.get("reason"))
                    .containsExactlyInAnyOrder("Noor", "ليلى");
        }
    }

    @Test
    void theMailsAboutAVoteLeadToItsPageInTheWebApp() {
        String address = users.people().addContact(voters.getFirst(), "en", "Ada");
        String page = "https://dao.example/p/" + id;

        events.proposals().published(id, space.id(), author, TITLE, Events.inHours(12));
        events.proposals().started(id, space.id(), Events.now());
        await().atMost(LIMIT).until(() -> mailbox.getMailsSentTo(address).size() == 1);
        events.proposals().concluded(id, space.id(), "SUCCEEDED");
        await().atMost(LIMIT).until(() -> mailbox.getMailsSentTo(address).size() == 2);

        List<Mail> mails = mailbox.getMailsSentTo(address);
        assertThat(mails.getFirst().getText())
                .contains("Vote now:\n" + page + "#vote\n")
                .doesNotContain("Do not forward");
        assertThat(mails.getLast().getText()).contains("See the result:\n" + page + "\n");
        assertThat(mails.getLast().getHtml()).contains("href=\"" + page + "\"");
    }

    @Test
    void thoseWhoHaveNotVotedAreRemindedOnceADayBeforeTheEnd() {
        voting.missingVoters(id, voters.subList(0, 3));
        events.proposals().published(id, space.id(), author, TITLE, Events.inHours(48));
        events.proposals().started(id, space.id(), Events.inHours(-96));
        events.proposals().extended(id, space.id(), Events.inHours(24).minusSeconds(1));

        for (UUID late : voters.subList(0, 3)) {
            assertThat(new Inbox(late).awaitOne("VOTE_ENDS_SOON"))
                    .containsEntry("proposalId", id.toString());
        }
        // The rules move the end, and a day before the new end nothing is due.
        Instant end = Events.inHours(72);
        events.proposals().extended(id, space.id(), end);
        await().atMost(LIMIT).until(() -> known().endsAt().equals(end));
        assertThat(dueAt(end)).doesNotContain(id);
        for (UUID voter : voters.subList(3, 5)) {
            assertThat(new Inbox(voter).of("VOTE_ENDS_SOON")).isEmpty();
        }
    }

    @Test
    void aVoteOfThreeHoursRemindsAnHourBeforeItsEnd() {
        Instant start = Events.now();
        events.proposals()
                .published(id, space.id(), author, TITLE, start.plus(Duration.ofHours(3)));
        events.proposals().started(id, space.id(), start);
        await().atMost(LIMIT).until(() -> known().phase() == VotePhase.OPEN);

        assertThat(dueAt(start.plus(Duration.ofMinutes(119)))).doesNotContain(id);
        assertThat(dueAt(start.plus(Duration.ofMinutes(120)))).contains(id);
    }

    @Test
    void theResultGoesToTheElectorateOfTheVoteAndNotToTheMembersAtItsStart() {
        UUID lateInvitee = UUID.randomUUID();
        voting.answer(id, "voters", "{\"voters\":[\"%s\"],\"next\":null}".formatted(lateInvitee));
        events.proposals().published(id, space.id(), author, TITLE, Events.inHours(12));
        events.proposals().started(id, space.id(), Events.now());

        events.proposals().concluded(id, space.id(), "SUCCEEDED");

        assertThat(new Inbox(lateInvitee).awaitOne("RESULT")).containsEntry("voteOver", true);
    }

    @Test
    void theReminderMovesWithTheEndOfTheVote() {
        Instant end = Events.inHours(80);
        events.proposals().published(id, space.id(), author, TITLE, Events.inHours(30));
        events.proposals().started(id, space.id(), Events.now());
        events.proposals().extended(id, space.id(), end);
        await().atMost(LIMIT).until(() -> known().endsAt().equals(end));

        assertThat(dueAt(Events.inHours(50))).doesNotContain(id);
        assertThat(dueAt(Events.inHours(57))).contains(id);
        assertThat(dueAt(Events.inHours(57))).doesNotContain(id);
    }

    @Test
    void aVoteThatIsCanceledMeanwhileIsNotAnnounced() {
        voting.startOutage();
        try {
            events.proposals().published(id, space.id(), author, TITLE, Events.inHours(30));
            events.proposals().started(id, space.id(), Events.now());
            await().atMost(LIMIT).until(() -> known().phase() == VotePhase.OPEN);
            events.proposals()
                    .canceled(id, space.id(), voters.getFirst(), "The roof is already paid for.");
            await().atMost(LIMIT).until(() -> known().phase() == VotePhase.OVER);
        } finally {
            voting.clearFaults();
        }

        for (UUID voter : voters) {
            assertThat(new Inbox(voter).awaitOne("RESULT")).containsEntry("variant", "CANCELED");
            assertThat(new Inbox(voter).of("VOTE_OPENED")).isEmpty();
        }
        assertThat(new Inbox(author).awaitOne("MODERATION"))
                .containsEntry("variant", "CANCELED")
                .containsEntry("reason", "The roof is already paid for.")
                .containsEntry("actorId", voters.getFirst().toString());
    }

    @Test
    void whoHasLeftTheSpaceIsToldNothingMore() {
        UUID gone = voters.getFirst();
        events.spaces().membership(space.id(), gone, "MEMBER", "LEFT");
        // The next event of the space shows that this one has been applied.
        events.spaces().joined(space.id(), voters.get(1));
        new Inbox(voters.get(1)).awaitOne("JOINED");

        events.proposals().published(id, space.id(), author, TITLE, Events.inHours(12));
        events.proposals().started(id, space.id(), Events.now());

        voters.subList(1, 5).forEach(voter -> new Inbox(voter).awaitOne("VOTE_OPENED"));
        assertThat(new Inbox(gone).of("VOTE_OPENED")).isEmpty();
    }

    private KnownProposal known() {
        return proposals
                .find(id)
                .orElseGet(() ->
                        new KnownProposal(
                                id,
                                space.id(),
                                author,
                                0,
                                "",
                                VotePhase.PUBLISHED,
                                null,
                                Instant.EPOCH,
                                null,
                                false));
    }

    private List<UUID> dueAt(Instant instant) {
        return QuarkusTransaction.requiringNew()
                .call(() -> proposals.takeDueReminders(instant, 1_000))
                .stream()
                .map(KnownProposal::id)
                .toList();
    }
}
