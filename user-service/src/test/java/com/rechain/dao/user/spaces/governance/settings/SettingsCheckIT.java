package com.rechain.dao.user.spaces.governance.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import com.rechain.dao.user.spaces.governance.settings.content.Settings.Proposing;
import com.rechain.dao.user.spaces.governance.settings.content.Settings.SignOffs;
import com.rechain.dao.user.spaces.governance.settings.content.SettingsCheck;
import com.rechain.dao.user.support.BulkMembers;
import com.rechain.dao.user.support.Person;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checking settings reads few rows, even in a space with many members. */
@QuarkusTest
class SettingsCheckIT {
    private static final int MEMBERS = 600;
    private static final int MAX_ROWS_READ = 60;

    @Inject SettingsCheck check;
    @Inject Primary primary;
    @Inject BulkMembers members;

    @Test
    void theCheckReadsFewRowsInALargeSpace() {
        UUID space = Person.create().founds("PUBLIC");
        members.joins(space, Person.newHandle(), MEMBERS);

        assertThat(rowsRead(space, settings("0", new SignOffs(0, SpaceRole.MEMBER))))
                .isLessThan(MAX_ROWS_READ);
        assertThat(rowsRead(space, settings("1", new SignOffs(3, SpaceRole.MEMBER))))
                .isLessThan(MAX_ROWS_READ);
    }

    private static Settings settings(String threshold, SignOffs signOffs) {
        return new Settings(
                new Proposing(SpaceRole.MEMBER, SpaceRole.MEMBER, threshold, null, null),
                signOffs,
                Settings.DEFAULT.timelock(),
                null,
                false,
                null,
                null);
    }

    /** How many rows the database reads for a check that finds no problem. */
    private long rowsRead(UUID space, Settings wanted) {
        // In one transaction, because the counters belong to one connection.
        return QuarkusTransaction.requiringNew()
                .call(() -> {
                    long before = rowsRead();
                    assertThat(check.findProblem(space, wanted)).isEmpty();
                    return rowsRead() - before;
                });
    }

    private long rowsRead() {
        return Sql.of("SHOW SESSION STATUS LIKE 'Handler_read%'")
                .list(
                        primary,
                        row ->
                                row.getString(1).matches("Handler_read_(key|next|prev|first|rnd)")
                                        ? row.getLong(2)
                                        : 0)
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
