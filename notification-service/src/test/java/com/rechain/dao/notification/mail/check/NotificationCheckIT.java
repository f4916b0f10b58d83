package com.rechain.dao.notification.mail.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.LaterEvents;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakePeople;
import com.rechain.dao.test.fake.FakeProposalService;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that news is not mailed once it is outdated. */
@QuarkusTest
class NotificationCheckIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    FakeUserService users;
    FakeProposalService proposals;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;

    private final UUID owner = UUID.randomUUID();
    private UUID space;
    private UUID ada;
    private Inbox inbox;
    private String address;
    private final Events events = new Events();
    private SentMails sent;
    private LaterEvents later;

    @BeforeEach
    void aMemberWhoWantsSummaries() {
        FakeSpace known = users.aSpace();
        space = known.id();
        ada = known.aMember(1);
        inbox = new Inbox(ada);
        address = users.people().addContact(ada, "en", "Ada");
        sent = new SentMails(mailbox);
        events.spaces().spaceCreated(space, owner, "Harbour");
        later = new LaterEvents(space);
        inbox.wantsMail("DAILY", NotificationKind.values());
        events.spaces().membership(space, ada, "ADMIN", "ACTIVE");
        // The next event of the space shows that these have been applied.
        events.spaces().joined(space, owner);
        new Inbox(owner).awaitOne("JOINED");
    }

    @Test
    void aBannedPersonReadsOnlyOfTheBanAndUnderTheNameThatTheyKnew() {
        opens("Buy new oars", List.of(ada));
        inbox.awaitOne("VOTE_OPENED");

        users.people().standing(ada, Map.of("banned", true));
        events.spaces().membership(space, ada, "ADMIN", "LEFT");
        later.banned(ada, owner);
        later.renamed("Merger talks");
        events.spaces().invited(space, owner, ada, "");
        new Inbox(owner).awaitOne("INVITED");

        assertThat(summary("You were banned from Harbour"))
                .doesNotContain("Buy new oars", "Merger");
        assertThat(inbox.awaitOne("VOTE_OPENED")).containsEntry("spaceName", "Harbour");

        later.admitted(ada, owner);
        assertThat(inbox.awaitOne("JOINED")).containsEntry("spaceName", "Merger talks");
    }

    @Test
    void onlyVotesThatStillWaitForTheReaderAreAskedFor() {
        UUID voted = opens("Buy new oars", List.of(ada));
        opens("A new roof", List.of(ada));
        inbox.await("VOTE_OPENED", 2);

        voting.missingVoters(voted, List.of());

        assertThat(summary("A new roof")).doesNotContain("Buy new oars");
    }

    @Test
    void settledRequestsEndedDelegationsAndRepeatedActionsAreLeftOut() {
        UUID admitted = UUID.randomUUID();
        UUID waiting = UUID.randomUUID();
        UUID proposal = opens("Buy new oars", List.of());
        later.requested(admitted, "Settled");
        later.requested(waiting, "Withdrawn");
        later.requested(waiting, "Still open");
        events.spaces().delegated(space, owner, List.of(ada));
        events.spaces().delegated(space, owner, List.of());
        events.proposals().executionFailed(proposal, space, "HTTP 500");
        later.executed(proposal);
        later.replied(proposal, UUID.randomUUID(), ada, List.of());
        inbox.await("DELEGATION", 2);
        inbox.awaitOne("REPLY");

        users.people().standing(admitted, Map.of("role", "MEMBER"));

        assertThat(summary(""))
                .contains("Still open", "A proxy from", "has replied")
                .doesNotContain("Settled", "Withdrawn", "you also vote for", "HTTP 500");
    }

    @Test
    void onlyTheMuteThatIsInForceIsTold() {
        later.moderated("MEMBER_UNMUTED", ada);
        later.moderated("MEMBER_MUTED", ada);
        inbox.await("MODERATION", 2);

        proposals.mute(space, ada);

        assertThat(summary("You cannot comment")).doesNotContain("comment again");
    }

    @Test
    void whatWasUnsubscribedMeanwhileIsLeftOut() {
        events.spaces().invited(space, ada, owner, "Come aboard");
        events.spaces().delegated(space, owner, List.of(ada));
        inbox.awaitOne("DELEGATION");

        inbox.wantsMail("NEVER", NotificationKind.INVITED);

        assertThat(summary("has given you a proxy")).doesNotContain("Come aboard");
    }

    @Test
    void aMailWaitsWhileItCannotBeCheckedAndIsCheckedAtEachTry() {
        UUID ben = UUID.randomUUID();
        String bens = users.people().addContact(ben, "en", "Ben");
        inbox.wantsMail("AT_ONCE", NotificationKind.values());
        users.people().standingsFail(space, true);
        try {
            opens("Buy new oars", List.of(ada, ben));
            await().atMost(LIMIT).until(() -> users.people().standingRequests(space) >= 2);
            assertThat(mailbox.getMailsSentTo(address)).isEmpty();
            users.people().standing(ben, Map.of("seesSpace", true));
        } finally {
            users.people().standingsFail(space, false);
        }

        sent.await(address, "Buy new oars");
        await().atMost(LIMIT).until(() -> mailStates(ben).equals(List.of("DROPPED")));
        assertThat(mailbox.getMailsSentTo(bens)).isEmpty();
    }

    @Test
    void theReadersOfABatchAreCheckedTogether() {
        List<UUID> delegates = Stream.generate(UUID::randomUUID).limit(8).toList();
        List<String> addresses =
                delegates.stream().map(id -> users.people().addContact(id, "en", "Ben")).toList();

        events.spaces().delegated(space, owner, delegates);

        addresses.forEach(one -> sent.await(one, "has given you a proxy"));
        assertThat(users.people().standingRequests(space)).isEqualTo(1);
    }

    @Test
    void aPersonWhoIsAdmittedAgainIsToldAgain() {
        later.admitted(ada, owner);
        events.spaces().membership(space, ada, "MEMBER", "LEFT");
        later.admitted(ada, owner);
        events.spaces().invited(space, ada, owner, "");

        inbox.awaitOne("INVITED");
        assertThat(inbox.of("JOINED")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DAILY", "NEVER"})
    void aReplyWithAMentionFollowsTheMoreUrgentSetting(String replies) {
        UUID proposal = opens("Buy new oars", List.of());
        inbox.wantsMail(replies, NotificationKind.REPLY);

        later.replied(proposal, mentioning(), ada, List.of(FakePeople.handleOf(ada)));

        sent.await(address, "has mentioned you");
        assertThat(inbox.of("REPLY")).hasSize(1);
        assertThat(inbox.of("MENTION")).isEmpty();
    }

    @Test
    void aMentionThatAnEditAddsIsToldOnce() {
        UUID proposal = opens("Buy new oars", List.of());
        UUID comment = mentioning();
        UUID other = mentioning();
        List<String> handles = List.of(FakePeople.handleOf(ada));

        later.mentionsAdded(proposal, comment, handles);
        later.mentionsAdded(proposal, comment, handles);
        later.mentionsAdded(proposal, other, handles);

        await().atMost(LIMIT)
                .until(() -> inbox.of("MENTION").toString().contains(other.toString()));
        assertThat(inbox.of("MENTION")).hasSize(2);
    }

    /** A comment that mentions Ada. */
    private UUID mentioning() {
        UUID comment = UUID.randomUUID();
        users.people().name(ada, FakePeople.handleOf(ada));
        proposals.comment(comment, Map.of("mentions", List.of(FakePeople.handleOf(ada))));
        return comment;
    }

    private UUID opens(String title, List<UUID> voters) {
        UUID id = UUID.randomUUID();
        voting.missingVoters(id, voters);
        events.proposals().published(id, space, owner, title, Events.inHours(12));
        events.proposals().started(id, space, Events.now());
        return id;
    }

    private List<String> mailStates(UUID accountId) {
        return Sql.of("SELECT state FROM mail WHERE account_id = ?", accountId)
                .list(primary, row -> row.getString(1));
    }

    /** Makes the summary due, and returns the text of the mail with these words in its subject. */
    private String summary(String words) {
        await().atMost(LIMIT)
                .until(() ->
                        Sql.of(
                                                "UPDATE summary SET due_at = ? WHERE planned = TRUE AND account_id = ?")
                                        .with(Instant.EPOCH, ada)
                                        .update(primary)
                                == 1);
        return sent.await(address, words).getText();
    }
}
