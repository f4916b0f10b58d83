package com.rechain.dao.notification.upkeep.personaldata;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.domain.personaldata.AccountEventHandler;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.stored.PersonColumns;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * People get what every table stores about them, and closing their account removes it. A new table
 * fails these tests until both are done, or until it is named here as an exception.
 */
@QuarkusTest
class PersonColumnsIT {
    /** Columns copied from the events of other services, which put them in the archive. */
    private static final Set<String> COPIES =
            Set.of(
                    "announcement.actor_id",
                    "delegation.delegate_id",
                    "delegation.delegator_id",
                    "known_space_name.account_id",
                    "member.account_id",
                    "proposal.author_id");

    private static final Set<String> NOT_IN_THE_ARCHIVE =
            Set.of(
                    // Notifications belong to those who get them.
                    "notification.actor_id",
                    // Only when the next summary is due.
                    "summary.account_id");

    private static final Set<String> KEPT_AFTER_CLOSING =
            Set.of(
                    // The proof of notice belongs to the minutes, and has only an id.
                    "meeting_notice.recipient_id",
                    // Webhooks belong to their spaces.
                    "webhook.created_by");

    BackingServices backing;
    @Inject Primary primary;
    @Inject AccountEventHandler events;

    private final UUID ada = UUID.randomUUID();

    @Test
    void theArchiveHasAllTablesWithDataOfAPerson() {
        primary.call(PersonColumns::of).assertArchived(backing, ada, COPIES, NOT_IN_THE_ARCHIVE);
    }

    @Test
    void closingAnAccountRemovesItsDataFromAllTables() {
        primary.call(PersonColumns::of)
                .assertRemoved(ada, this::closes, COPIES, KEPT_AFTER_CLOSING);
    }

    private void closes() {
        String closed = "{\"userId\":\"%s\",\"handle\":\"deleted-1\"}".formatted(ada);
        Event event =
                new Event(UUID.randomUUID(), "user.updated.v1", ada, Instant.EPOCH, null, closed);
        QuarkusTransaction.requiringNew().run(() -> events.handle(event));
    }
}
