package com.rechain.dao.notification.mail.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.meeting.MeetingMails;
import com.rechain.dao.notification.mail.meeting.NoticeState;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.fake.TestSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests what becomes of a mail after a try. */
class MailOutcomeTest {
    private static final Instant NOW = Instant.parse("2026-05-10T12:00:00Z");

    private final MailConfig config = TestSettings.of(MailConfig.class, Map.of());

    @Test
    void whatWasSentOrRefusedIsNotTriedAgain() {
        assertThat(outcome(new SendResult.Sent(), Duration.ofDays(1)))
                .extracting(MailOutcome::name, MailOutcome::remark, MailOutcome::nextTry)
                .containsExactly("SENT", "", null);
        assertThat(outcome(new SendResult.Refused("No such mailbox"), Duration.ofDays(1)))
                .extracting(MailOutcome::name, MailOutcome::remark, MailOutcome::nextTry)
                .containsExactly("REFUSED", "No such mailbox", null);
    }

    @Test
    void aFailureIsTriedAgainUntilTheMailIsGivenUp() {
        SendResult failure = new SendResult.Delayed("x".repeat(400));

        MailOutcome again = outcome(failure, config.firstPause());
        MailOutcome never = outcome(failure, config.firstPause().minusMillis(1));

        assertThat(again.name()).isEqualTo("DELAYED");
        assertThat(again.nextTry()).isEqualTo(NOW.plus(config.firstPause()));
        assertThat(again.remark()).hasSize(300);
        assertThat(never.name()).isEqualTo("GIVEN_UP");
        assertThat(never.nextTry()).isNull();
    }

    @Test
    void theTimeInAPausedQueueDoesNotCountTowardsGivingUp() {
        SendResult failure = new SendResult.Delayed("Mailbox full");
        Instant past = NOW.minus(Duration.ofDays(3));

        // The pauses after 53 tries come to less than two days.
        assertThat(outcome(failure, 53, past, null).name()).isEqualTo("DELAYED");
        assertThat(outcome(failure, 54, past, null).name()).isEqualTo("GIVEN_UP");
        assertThat(outcome(new SendResult.Paused("535", false), 54, past, null).nextTry())
                .isEqualTo(NOW);
    }

    @Test
    void aRejectedMailIsGivenUpOnlyIfOthersPass() {
        SendResult rejected = new SendResult.Rejected("550 No");

        MailOutcome kept = outcome(rejected, 1_000, NOW.minus(Duration.ofDays(40)), null);

        assertThat(kept.nextTry()).isEqualTo(NOW.plus(config.longestPause()));
        assertThat(
                        MailOutcome.of(new AttemptedMail(kept.mail(), rejected), true, config, NOW)
                                .name())
                .isEqualTo("GIVEN_UP");
    }

    @Test
    void invitersAreToldOfFailuresButNotOfAShortDelay() {
        SendResult failure = new SendResult.Delayed("No connection");
        Duration day = Duration.ofDays(1);

        assertThat(InvitationMailReports.state(outcome(failure, Duration.ZERO), true))
                .contains("GIVEN_UP");
        assertThat(InvitationMailReports.state(outcome(new SendResult.Dropped("Off"), day), false))
                .contains("TURNED_OFF");
        assertThat(InvitationMailReports.state(outcome(failure, day), true)).isEmpty();
        assertThat(InvitationMailReports.state(outcome(new SendResult.Sent(), day), true))
                .isEmpty();
    }

    @Test
    void aNoticeCountsAsUndeliveredAfterThreeTriesOrForGood() {
        SendResult failure = new SendResult.Delayed("Mailbox full");
        Instant later = NOW.plus(Duration.ofDays(1));

        assertThat(MeetingMails.state(outcome(failure, 2, later, null), true)).isEmpty();
        assertThat(
                        MeetingMails.state(
                                outcome(new SendResult.Paused("535", false), 3, later, null), true))
                .isEmpty();
        assertThat(MeetingMails.state(outcome(failure, 3, later, null), true))
                .contains(NoticeState.DELAYED);
        assertThat(MeetingMails.state(outcome(failure, Duration.ZERO), true))
                .contains(NoticeState.GIVEN_UP);
        assertThat(MeetingMails.state(outcome(new SendResult.Refused("550"), 1, later, null), true))
                .contains(NoticeState.REFUSED);
        assertThat(
                        MeetingMails.state(
                                outcome(new SendResult.Dropped("Off"), 1, later, null), false))
                .contains(NoticeState.TURNED_OFF);
    }

    /** After the first try of a mail whose link is valid for this long. */
    private MailOutcome outcome(SendResult result, Duration left) {
        return outcome(result, 1, NOW.plus(left), NOW.plus(left));
    }

    private MailOutcome outcome(
            SendResult result, int tries, Instant giveUpAt, @Nullable Instant expiresAt) {
        ClaimedMail mail =
                new ClaimedMail(
                        Ids.next(),
                        ClaimedMail.NOTIFICATIONS,
                        Ids.next(),
                        null,
                        null,
                        null,
                        Map.of(),
                        tries,
                        giveUpAt,
                        expiresAt,
                        NOW,
                        false,
                        false);
        return MailOutcome.of(new AttemptedMail(mail, result), false, config, NOW);
    }
}
