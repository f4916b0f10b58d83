package com.rechain.dao.notification.mail.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.meeting.MeetingMails;
import com.rechain.dao.notification.support.SmtpServer;
import com.rechain.dao.notification.support.SmtpServerResource;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.lang.ref.Reference;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The queue with one connection to a server that limits, refuses or keeps us waiting. */
@QuarkusTest
@WithTestResource(SmtpServerResource.class)
class MailPauseIT {
    private static final String DAILY_LIMIT = "550 5.4.5 Daily user sending limit exceeded.";

    SmtpServer smtp;
    @Inject Primary primary;
    @Inject MailQueue queue;
    @Inject MailRows rows;
    @Inject MailRateLimit gate;
    @Inject InvitationMailReports reports;
    @Inject MeetingMails meetings;
    @Inject MailConfig config;

    @AfterEach
    void theServerTakesEverything() {
        smtp.follow(_ -> null);
    }

    @Test
    void atTheDailyLimitMailsWaitWithoutUsingTriesAndThenArriveOnce() {
        smtp.reply("DATA", DAILY_LIMIT);
        int before = smtp.commands("DATA").size();
        List<UUID> mails = request(10, null);
        change("UPDATE mail SET give_up_at = created_at WHERE state = 'WAITING'");

        until(() -> failures() >= 3);

        // One more may be under way, and one may have left before the pause was stored.
        assertThat(smtp.commands("DATA").size() - before).isLessThanOrEqualTo(failures() + 2);
        assertThat(pausedGauge()).isEqualTo(1);

        smtp.follow(_ -> null);
        mails.forEach(this::awaitSentOnce);
        assertThat(mails).allMatch(mail -> column("tries", mail).equals("1"));
        assertThat(failures()).isZero();
        assertThat(pausedGauge()).isZero();
    }

    @Test
    void aLimitThatSoundsLikeUnknownRecipientsPausesTheQueueAndLosesNothing() {
        awaitSentOnce(request(1, null).getFirst());
        smtp.reply("RCPT", "550 5.1.1 Mailbox unavailable");
        List<UUID> mails = request(6, null);

        until(() -> failures() >= 2);

        smtp.follow(_ -> null);
        mails.forEach(this::awaitSentOnce);
    }

    @Test
    void aNewMailPassesARowOfMailsThatAreRejectedForTheirContent() {
        UUID good = UUID.randomUUID();
        smtp.follow(command ->
                command.startsWith(SmtpServer.END) && !command.endsWith(address(good))
                        ? "554 Spam"
                        : null);
        List<UUID> bad = request(6, null);
        until(() -> failures() >= 1);

        QuarkusTransaction.requiringNew().run(() -> queue.request(mail(good, null)));

        awaitSentOnce(good);
        smtp.follow(_ -> null);
        bad.forEach(this::awaitSentOnce);
    }

    @Test
    void anOverdueMailIsKeptWhileABacklogDrainsAndGivenUpAfterThat() {
        UUID late = request(1, null).getFirst();
        awaitSentOnce(late);
        set("created_at = created_at - INTERVAL 2 DAY", late);
        smtp.reply(SmtpServer.END, "550 Not today");
        UUID mail = request(1, null).getFirst();

        // A try that is under way writes its own count.
        until(() -> {
            set("give_up_at = created_at, tries = GREATEST(tries, 200000)", mail);
            return Integer.parseInt(column("tries", mail)) >= 200_002;
        });
        set("created_at = ended_at", late);

        until(() -> column("state", mail).equals("GIVEN_UP"));
    }

    @Test
    void aTimeWithoutSentMailsDoesNotShowThatOthersPass() {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));

        boolean free = primary.call(connection -> rows.sentFreelySince(connection, tomorrow));

        assertThat(free).isFalse();
    }

    @Test
    void aPauseThatAnotherInstanceBeganHoldsHere() {
        change("UPDATE mail_sending SET failures = 1, next_at = '2100-01-01'");
        UUID mail = request(1, null).getFirst();

        assertThat(queue.claim(10)).isEmpty();
        assertThat(column("tries", mail)).isEqualTo("0");

        change("UPDATE mail_sending SET next_at = UTC_TIMESTAMP(6)");
        awaitSentOnce(mail);
    }

    @Test
    void aMailWhoseLinkExpiresDuringThePauseIsGivenUp() {
        smtp.reply("DATA", DAILY_LIMIT);

        UUID mail = request(1, Instant.now()).getFirst();

        until(() -> column("state", mail).equals("GIVEN_UP"));
    }

    @Test
    void aMailThatAloneIsRefusedPausesTheQueueOnlyUntilAnotherOneIsAccepted() {
        UUID odd = UUID.randomUUID();
        smtp.reply("RCPT TO:<" + odd, "554 5.7.1 Relay access denied");
        QuarkusTransaction.requiringNew().run(() -> queue.request(mail(odd, null)));
        until(() -> column("caused_pause", odd).equals("1"));

        request(2, null).forEach(this::awaitSentOnce);

        until(() -> Integer.parseInt(column("tries", odd)) >= 2);
        assertThat(failures()).isZero();
        smtp.follow(_ -> null);
        awaitSentOnce(odd);
    }

    @Test
    void aSlowServerGetsOneCopyAndOtherMailsPass() {
        UUID slow = UUID.randomUUID();
        CountDownLatch accept = new CountDownLatch(1);
        smtp.follow(command -> {
            if (command.equals(SmtpServer.END + address(slow))) {
                accept.await();
            }
            return null;
        });
        QuarkusTransaction.requiringNew().run(() -> queue.request(mail(slow, null)));
        until(() -> !smtp.commands(SmtpServer.END + slow).isEmpty());
        String firstLease = column("due_at", slow);

        request(2, null).forEach(this::awaitSentOnce);
        until(() -> column("UTC_TIMESTAMP(6) > '" + firstLease + "'", slow).equals("1"));
        awaitSentOnce(request(1, null).getFirst());
        accept.countDown();

        awaitSentOnce(slow);
        assertThat(smtp.commands("RCPT TO:<" + slow)).hasSize(1);
    }

    @Test
    void mailsLeaveAtTheRate() {
        long began = System.nanoTime();

        request(41, null).forEach(this::awaitSentOnce);

        // Ten a second, after a burst of eleven.
        assertThat(Duration.ofNanos(System.nanoTime() - began))
                .isGreaterThan(Duration.ofMillis(2_900));
    }

    private List<UUID> request(int number, @Nullable Instant expiresAt) {
        List<UUID> ids = Stream.generate(UUID::randomUUID).limit(number).toList();
        QuarkusTransaction.requiringNew()
                .run(() -> ids.forEach(id -> queue.request(mail(id, expiresAt))));
        return ids;
    }

    private static MailRequest mail(UUID id, @Nullable Instant expiresAt) {
        Map<String, String> values = Map.of("displayName", "Ada");
        return new MailRequest(
                id, "PASSWORD_CHANGED", null, address(id), "en", null, values, expiresAt);
    }

    private static String address(UUID mail) {
        return mail + "@pause.example";
    }

    private void awaitSentOnce(UUID mail) {
        until(() -> column("state", mail).equals("SENT"));
        assertThat(smtp.sourcesFor(address(mail))).hasSize(1);
    }

    private static void until(Callable<Boolean> condition) {
        await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(60)).until(condition);
    }

    /** As another instance reports it. */
    private double pausedGauge() {
        MeterRegistry metrics = new SimpleMeterRegistry();
        MailQueue other =
                new MailQueue(
                        primary,
                        rows,
                        gate,
                        reports,
                        List.of(meetings),
                        config,
                        metrics,
                        Clock.systemUTC());
        other.measure();
        double value = metrics.get("dao.mail.paused").gauge().value();
        Reference.reachabilityFence(other);
        return value;
    }

    private int failures() {
        return Integer.parseInt(value(Sql.of("SELECT failures FROM mail_sending")));
    }

    private String column(String name, UUID mail) {
        return value(Sql.of("SELECT CAST((" + name + ") AS CHAR) FROM mail WHERE id = ?", mail));
    }

    private String value(Sql query) {
        return query.first(primary, row -> row.getString(1)).orElseThrow();
    }

    private void set(String columns, UUID mail) {
        Sql.of("UPDATE mail SET " + columns + " WHERE id = ?", mail).update(primary);
    }

    private void change(String statement) {
        Sql.of(statement).update(primary);
    }
}
