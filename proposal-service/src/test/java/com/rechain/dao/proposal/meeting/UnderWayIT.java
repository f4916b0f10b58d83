package com.rechain.dao.proposal.meeting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.test.fake.FakeUserService;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

/**
 * user-service moves a membership to another id only while no vote or meeting names the old one.
 */
@QuarkusTest
class UnderWayIT {
    FakeUserService users;
    @Inject Primary primary;

    @Test
    void aMeetingIsUnderWayFromItsNoticeAndAVoteUntilItsOutcome() {
        Club club = new Club(users.aSpace()).drafted();
        assertThat(isUnderWay(club)).isFalse();
        club.notice().statusCode(200);
        assertThat(isUnderWay(club)).isTrue();

        Club postal = new Club(users.aSpace()).postal().noticed();
        Sql.of("UPDATE meeting SET state = 'FINISHED' WHERE id = ?", postal.id()).update(primary);
        assertThat(isUnderWay(postal)).isTrue();
        Sql.of("UPDATE proposal SET status = 'CANCELED' WHERE space_id = ?", postal.space.id())
                .update(primary);
        assertThat(isUnderWay(postal)).isFalse();
    }

    private static boolean isUnderWay(Club club) {
        return Club.internal()
                .get("/internal/v1/under-way?spaceId=" + club.space.id())
                .asString()
                .matches(".*[0-9a-f]{8}-.*");
    }
}
