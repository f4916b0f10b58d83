package com.rechain.dao.user.spaces.personal.personaldata;

import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * Erases email addresses, names and register details from old invitations, because many invitees
 * never had an account to close. An invitation that reserves a membership keeps its email address.
 */
@ApplicationScoped
class OldInvitationErasure {
    private static final Duration RETENTION = Duration.ofDays(90);
    // Each run scans only this window of expiry dates; older invitations are skipped.
    private static final Duration SCAN_WINDOW = Duration.ofDays(30);
    private static final String ERASE_ADDRESSES =
            """
            UPDATE invitation i SET address = '', mailbox = '', invitee_name = NULL
            WHERE expires_at > ? AND expires_at <= ? AND mailbox <> '' AND NOT %s LIMIT 1000\
            """
                    .formatted(ReservedMemberships.RESERVES_MEMBERSHIP);

    private static final String WITH_DETAILS =
            """
            SELECT i.id FROM invitation i JOIN register_entry r ON r.space_id = i.space_id AND r.person_id = i.id
            WHERE i.expires_at > ? AND i.expires_at <= ? LIMIT 1000\
            """;

    private final DueWork work;
    private final Primary primary;
    private final Clock clock;
    private final MemberDetailsStore details;

    OldInvitationErasure(Primary primary, Clock clock, DueWork work, MemberDetailsStore details) {
        this.details = details;
        this.work = work;
        this.primary = primary;
        this.clock = clock;
    }

    /** Erases the personal data of invitations that expired 90 days ago, used or not. */
    @Scheduled(every = "6h", delayed = "25m")
    void forget() {
        Instant until = clock.instant().minus(RETENTION);
        // Work in batches, so that locks are held only briefly.
        work.drain(() -> forget(until) + eraseDetails(until) > 0);
    }

    private int forget(Instant until) {
        return Sql.of(ERASE_ADDRESSES, until.minus(SCAN_WINDOW), until).update(primary);
    }

    private int eraseDetails(Instant until) {
        return details.deleteInAllSpaces(
                Sql.of(WITH_DETAILS, until.minus(SCAN_WINDOW), until).ids(primary));
    }
}
