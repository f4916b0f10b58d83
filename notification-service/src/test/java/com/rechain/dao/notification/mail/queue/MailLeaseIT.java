package com.rechain.dao.notification.mail.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.mailer.MockMailbox;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Mails that an instance has claimed when it stops to respond. */
@QuarkusTest
class MailLeaseIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @Inject Primary primary;
    @Inject MailQueue queue;
    @Inject MockMailbox mailbox;

    private final UUID id = UUID.randomUUID();
    private final String address = id + "@lease.example";

    @Test
    void anotherInstanceSendsTheMailWhenTheLeaseHasEndedAndALateResultChangesNothing() {
        Instant lease = Instant.now().plus(1, ChronoUnit.HOURS).truncatedTo(ChronoUnit.MICROS);
        QuarkusTransaction.requiringNew()
                .run(() -> {
                    queue.request(mail());
                    changeLease(lease);
                });
        assertThat(state()).isEqualTo("WAITING");

        changeLease(Instant.now());
        await().atMost(LIMIT).until(() -> state().equals("SENT"));
        // The first instance comes back.
        queue.recordResults(
                List.of(new AttemptedMail(claimedUntil(lease), new SendResult.Delayed(""))));

        assertThat(state()).isEqualTo("SENT");
        assertThat(mailbox.getMailsSentTo(address)).hasSize(1);
    }

    @Test
    void aLeaseThatWasReplacedCannotBeExtended() {
        Instant lease = Instant.now().truncatedTo(ChronoUnit.MICROS);
        QuarkusTransaction.requiringNew()
                .run(() -> {
                    queue.request(mail());
                    changeLease(lease.plusSeconds(5));
                });

        assertThat(queue.keepLease(claimedUntil(lease))).isEmpty();
    }

    private MailRequest mail() {
        return new MailRequest(
                id,
                "PASSWORD_CHANGED",
                null,
                address,
                "en",
                null,
                Map.of("displayName", "A"),
                null);
    }

    private void changeLease(Instant until) {
        Sql.of("UPDATE mail SET due_at = ? WHERE id = ?", until, id).update(primary);
    }

    private String state() {
        return Sql.of("SELECT state FROM mail WHERE id = ?", id)
                .first(primary, row -> row.getString(1))
                .orElseThrow();
    }

    private ClaimedMail claimedUntil(Instant lease) {
        return new ClaimedMail(
                id,
                "PASSWORD_CHANGED",
                null,
                address,
                "en",
                null,
                Map.of(),
                1,
                lease,
                null,
                lease,
                false,
                false);
    }
}
