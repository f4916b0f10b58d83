package com.rechain.dao.platform.storage.announce;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.lease.AnnouncementLease;
import com.rechain.dao.platform.lease.Audience;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AnnouncementLeaseTest {
    private static final long SECOND = 1_000_000_000;
    private static final long INCOMPLETE = Long.MAX_VALUE;

    private long now;

    private final AnnouncementLease lease =
            new AnnouncementLease("voting", () -> now, () -> Instant.EPOCH.plusNanos(now));

    @Test
    void theLeaseCountsFromTheSendingOfABeat() {
        assertThat(lease.holds()).isFalse();

        now = 3 * SECOND / 2;
        lease.renew(0);
        assertThat(lease.holds()).isTrue();

        now = 2 * SECOND;
        assertThat(lease.holds()).isFalse();
        assertThat(lease.completeSince()).isEqualTo(INCOMPLETE);
    }

    @Test
    void aNewSubscriberIsSettledOnceAllOthersHaveHadTimeToBeat() {
        beatAt(0);
        assertThat(lease.isSettled()).isFalse();

        beatAt(2);
        assertThat(lease.isSettled()).isTrue();
    }

    @Test
    void aPauseLosesNothingButANewSubscriptionDoes() {
        beatAt(0);
        beatAt(60);
        assertThat(lease.completeSince()).isZero();

        lease.begin();
        beatAt(61);
        assertThat(lease.completeSince()).isEqualTo(61_000_000);
    }

    @Test
    void aSilentInstanceOfTheServiceCountsUntilItIsReplaced() {
        lease.recordHeartbeat("crashed", "voting");
        lease.recordHeartbeat("stranger", "media");
        beatAt(0);

        beatAt(30);
        assertThat(lease.completeSince()).isEqualTo(INCOMPLETE);

        lease.recordHeartbeat("its successor", "voting");
        beatAt(31);
        beatAt(32);
        assertThat(lease.completeSince()).isEqualTo(32_000_000);
    }

    @Test
    void anInstanceThatSaysGoodbyeLeavesNoGap() {
        lease.recordHeartbeat("other", "voting");
        beatAt(0);

        lease.recordShutdown("other");
        beatAt(30);

        assertThat(lease.completeSince()).isZero();
        assertThat(lease.isAlone()).isTrue();
    }

    @Test
    void besideAnOlderReleaseNothingIsComplete() {
        beatAt(0);

        lease.recordOlderVersion();
        beatAt(1);
        assertThat(lease.completeSince()).isEqualTo(INCOMPLETE);

        beatAt(3);
        assertThat(lease.completeSince()).isEqualTo(3_000_000);
    }

    @Test
    void anAnnouncementWaitsForThoseOfItsAudienceThatMayHaveALease() {
        lease.recordHeartbeat("stopped", "voting");
        beatAt(0);
        beatAt(3);
        lease.recordHeartbeat("running", "voting");
        lease.recordHeartbeat("stranger", "media");
        AnnouncementAcks receipts = new AnnouncementAcks(lease);
        AnnouncementAcks.PendingAnnouncement inService = receipts.expect(Audience.SERVICE);
        AnnouncementAcks.PendingAnnouncement everywhere = receipts.expect(Audience.PLATFORM);

        for (AnnouncementAcks.PendingAnnouncement one : List.of(inService, everywhere)) {
            receipts.received(one.number(), "running");
            assertThat(one.acknowledgedByAll().getNow(false)).isFalse();
            receipts.received(one.number(), null);
        }

        assertThat(inService.acknowledgedByAll()).isCompletedWithValue(true);
        assertThat(everywhere.acknowledgedByAll().join()).isFalse();
    }

    private void beatAt(int second) {
        now = second * SECOND;

        lease.renew(now);
    }
}
