package com.rechain.dao.media.upkeep.personaldata;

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
    private static final Set<String> NOT_IN_THE_ARCHIVE =
            Set.of(
                    // Only how many bytes were uploaded today.
                    "daily_usage.account_id");

    BackingServices backing;
    @Inject Primary primary;
    @Inject AccountEventHandler events;

    private final UUID ada = UUID.randomUUID();

    @Test
    void theArchiveHasAllTablesWithDataOfAPerson() {
        primary.call(PersonColumns::of).assertArchived(backing, ada, NOT_IN_THE_ARCHIVE);
    }

    @Test
    void closingAnAccountRemovesItsDataFromAllTables() {
        primary.call(PersonColumns::of).assertRemoved(ada, this::closes);
    }

    private void closes() {
        String closed = "{\"userId\":\"%s\",\"handle\":\"deleted-1\"}".formatted(ada);
        Event event =
                new Event(UUID.randomUUID(), "user.updated.v1", ada, Instant.EPOCH, null, closed);
        QuarkusTransaction.requiringNew().run(() -> events.handle(event));
    }
}
