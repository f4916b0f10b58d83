package com.rechain.dao.proposal.proposal.sorting;

import static com.rechain.dao.proposal.Fixture.aDraft;
import static com.rechain.dao.proposal.Fixture.publish;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.background.schedule.RetentionScheduler;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

@QuarkusTest
class SortKeyHistoryIT {
    private static final String COUNT =
            "SELECT COUNT(*) FROM proposals.proposal_sort_history WHERE proposal_id = ?";

    BackingServices backing;
    FakeUserService users;
    @Inject RetentionScheduler retentions;
    @Inject MovableClock clock;

    @Test
    void previousKeysAreKeptForADay() throws SQLException {
        FakeSpace space = users.aSpace();
        UUID author = space.aMember(5);
        UUID id = aDraft(space.id(), author);
        publish(author, id);
        Instant published = Instant.now();

        clock.stopAt(published.plus(Duration.ofHours(23)));
        retentions.purgeFrequent();
        int before = kept(id);
        clock.stopAt(published.plus(Duration.ofHours(25)));
        retentions.purgeFrequent();

        assertThat(before).isEqualTo(1);
        assertThat(kept(id)).isZero();
    }

    private int kept(UUID proposal) throws SQLException {
        try (Connection primary = backing.primary().connect();
                PreparedStatement count = primary.prepareStatement(COUNT)) {
            count.setBytes(1, Ids.toBytes(proposal));
            try (ResultSet row = count.executeQuery()) {
                row.next();
                return row.getInt(1);
            }
        }
    }
}
