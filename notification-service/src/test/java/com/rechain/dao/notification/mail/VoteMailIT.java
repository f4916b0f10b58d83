package com.rechain.dao.notification.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.support.Events;
import com.rechain.dao.notification.support.Inbox;
import com.rechain.dao.notification.support.SentMails;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.FakeVotingService;
import io.quarkus.mailer.Mail;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mails about a vote: personal links, the confirmation of a ballot, the result, summaries. */
@QuarkusTest
class VoteMailIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String PERSONAL = "Do not forward";
    private static final String ELECTION =
            """
            {"decidedBy":"SEATS","result":{"system":"stv","outcome":"SUCCEEDED","winners":[3,1],"tied":[],
            "eligible":{"voters":"40","weight":"1234567890000000000000000"},"cast":{"ballots":"31","weight":"1730"},
            "scores":[{"choice":1,"label":"Friederike <b>","score":"577.333333"},{"choice":2,"label":"Omar","score":"0"},
            {"choice":3,"label":"ليلى حداد","score":"900"}]}}\
            """;

    FakeUserService users;
    FakeVotingService voting;
    @Inject MockMailbox mailbox;
    @Inject Primary primary;

    private final UUID id = UUID.randomUUID();
    private final UUID author = UUID.randomUUID();
    private FakeSpace space;
    private UUID ada;
    private final Events events = new Events();
    private SentMails sent;

    @BeforeEach
    void aSpaceInBerlin() {
        sent = new SentMails(mailbox);
        space = users.aSpace();
        ada = space.aMember(1);
        events.spaces().spaceCreated(space.id(), author, "Harbour");
        events.spaces().endsVotesIn(space.id(), 1, "Europe/Berlin");
        // The next event of the space shows that these have been applied.
        events.spaces().joined(space.id(), author);
        new Inbox(author).awaitOne("JOINED");
    }

    @Test
    void thoseWhoGetAPersonalLinkAreWarnedAndOthersGetThePlainOne() {
        UUID ben = space.aMember(1);
        String adas = users.people().addContact(ada, "en", "Ada");
        String bens = users.people().addContact(ben, "en", "Ben");
        users.people().removeTimeZone(ben);
        users.links().setBallotLinksStatus(id, 200);
        users.links().withoutBallotLink(ben);

        open(id, "A new roof", List.of(ada, ben));

        Mail personal = SentMails.saved("vote-en", sent.await(adas, "Vote now: A new roof"));
        assertThat(personal.getText())
                .contains("Vote now:\n" + personalLink(id) + "\n", PERSONAL, "(Vienna time)")
                .doesNotContain("/p/");
        assertThat(personal.getFrom()).isEqualTo("\"Harbour via Our coop\" <votes@dao.example>");
        assertThat(sent.await(bens, "Vote now").getText())
                .contains("/p/" + id + "#vote\n", "(Berlin time)")
                .doesNotContain(PERSONAL);
        assertThat(users.links().ballotLinkCalls(id)).containsExactly(2);

        events.proposals().concluded(id, space.id(), "DEFEATED");

        assertThat(sent.await(adas, "Rejected").getText())
                .contains("See the result:\n" + personalLink(id))
                .doesNotContain(PERSONAL);
    }

    @ParameterizedTest
    @CsvSource({"en, '1,250.5', Guardian", "de, '1.250,5', Wächter", "ar, '1,250.5', حارس"})
    void aChangeOfWeightOrRoleIsMailedWithALinkToTheLog(String locale, String before, String role) {
        String address = users.people().addContact(ada, locale, "Ada");

        events.spaces().changed(space.id(), ada, author, "MEMBER", "7700");
        assertThat(sent.await(address, "77").getText()).contains(before, "/log?show=mine\n");

        events.spaces().changed(space.id(), ada, author, "GUARDIAN", "125050");
        assertThat(sent.await(address, role).getText()).contains("/log?show=mine\n");
    }

    @Test
    void theMailWaitsWhileItsLinkCannotBeMade() {
        String address = users.people().addContact(ada, "en", "Ada");
        users.links().setBallotLinksStatus(id, 503);

        open(id, "A new roof", List.of(ada));
        await().atMost(LIMIT).until(() -> users.links().ballotLinkCalls(id).size() >= 2);
        assertThat(mailbox.getMailsSentTo(address)).isEmpty();
        users.links().setBallotLinksStatus(id, 200);

        assertThat(sent.await(address, "Vote now").getText()).contains(personalLink(id));
    }

    @ParameterizedTest
    @CsvSource({"en, Result of, '577.33'", "de, Ergebnis von, '577,33'", "ar, نتيجة, '577.33'"})
    void theResultNamesTheWinnersAndTheNumbers(String locale, String subject, String score) {
        String address = users.people().addContact(ada, locale, "Ada");
        voting.answer(id, "result", ELECTION);
        open(id, "The board of 2027", List.of());

        events.proposals().concluded(id, space.id(), "SUCCEEDED");

        Mail mail = SentMails.saved("result-" + locale, sent.await(address, subject));
        assertThat(mail.getSubject()).contains("ليلى حداد", "Friederike <b>");
        assertThat(mail.getText()).contains("- Friederike <b>: " + score + "\n");
        assertThat(mail.getHtml()).contains("Friederike &lt;b&gt;", score).doesNotContain("<b>");
    }

    @ParameterizedTest
    @CsvSource({
        "en, Your ballot was cast, Berlin time",
        "de, Ihr Stimmzettel, 11:12 (Ortszeit Berlin)",
        "ar, تم الإدلاء, برلين"
    })
    void aBallotThatWasCastByLinkIsConfirmedWhateverTheVoterHasChosen(
            String locale, String subject, String time) {
        String address = users.people().addContact(ada, locale, "Ada");
        users.people().removeTimeZone(ada);
        new Inbox(ada).wantsMail("NEVER", NotificationKind.values());
        open(id, "A new roof", List.of(ada));

        users.links().setBallotLinksStatus(id, 200);
        events.proposals().votedByLink(id, space.id(), ada, Instant.parse("2026-12-24T10:12:00Z"));

        Mail mail = SentMails.saved("ballot-" + locale, sent.await(address, subject));
        assertThat(mail.getText()).contains("A new roof", "Harbour", time, personalLink(id));
        assertThat(mail.getHeaders()).doesNotContainKey("List-Unsubscribe");
        assertThat(mailbox.getMailsSentTo(address)).hasSize(1);
    }

    @Test
    void theSubjectOfASummarySaysWhatIsInIt() {
        String address = users.people().addContact(ada, "en", "Ada");
        UUID roof = UUID.randomUUID();
        voting.answer(id, "result", ELECTION);
        users.links().setBallotLinksStatus(roof, 200);
        new Inbox(ada).wantsMail("DAILY", NotificationKind.values());
        events.spaces().delegated(space.id(), author, List.of(ada));
        open(id, "The new board", List.of());
        events.proposals().concluded(id, space.id(), "SUCCEEDED");
        new Inbox(ada).awaitOne("RESULT");
        open(roof, "A new roof", List.of(ada));
        new Inbox(ada).awaitOne("VOTE_OPENED");
        new Inbox(ada).awaitOne("DELEGATION");

        Sql.of("UPDATE summary SET due_at = ?, planned = TRUE WHERE account_id = ?")
                .with(Instant.EPOCH, ada)
                .update(primary);

        Mail mail = SentMails.saved("summary-en", sent.await(address, "Vote now"));
        assertThat(mail.getSubject())
                .startsWith("Vote now: A new roof · Result of “The new board”: ")
                .endsWith(" · and 1 more");
        assertThat(mail.getText())
                .contains("Vote now:\n" + personalLink(roof), "Elected: ", "you also vote for")
                .containsOnlyOnce(PERSONAL);
    }

    private void open(UUID proposalId, String title, List<UUID> voters) {
        voting.missingVoters(proposalId, voters);
        events.proposals().published(proposalId, space.id(), author, title, Events.inHours(12));
        events.proposals().started(proposalId, space.id(), Events.now());
    }

    private String personalLink(UUID proposalId) {
        return "https://dao.example/vote#" + proposalId + "-" + ada;
    }
}
