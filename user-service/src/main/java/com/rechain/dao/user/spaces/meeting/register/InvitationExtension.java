package com.rechain.dao.user.spaces.meeting.register;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.register.ReservedMemberships;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Extends current and future invitations past the end of an announced meeting, so that invitees do
 * not lose their vote. It is called for every mailing about the meeting, including a postponement.
 */
@ApplicationScoped
class InvitationExtension {

    /** A meeting may last longer than planned, and its votes may be entered afterwards. */
    private static final Duration AFTER_THE_END = Duration.ofDays(14);

    private static final String EXTEND_FUTURE_INVITATIONS =
            "UPDATE roster SET invitations_until = ? WHERE space_id = ? AND (invitations_until IS NULL OR invitations_until < ?)";
    private static final String DUE =
            "SELECT i.id FROM invitation i WHERE i.space_id = ? AND (i.state = 'PENDING' OR %s) AND i.kind <> 'LINK' AND i.expires_at > ? AND i.expires_at < ?"
                    .formatted(ReservedMemberships.RESERVES_MEMBERSHIP);
    private static final String EXTEND_LINKS =
            "UPDATE mail_link SET expires_at = ? WHERE used_at IS NULL AND revoked_at IS NULL AND subject_id IN ";
    private static final String EXTEND_INVITATIONS =
            "UPDATE invitation SET expires_at = ? WHERE id IN ";

    private final WeightLedger ledger;
    private final Primary primary;

    InvitationExtension(WeightLedger ledger, Primary primary) {
        this.ledger = ledger;
        this.primary = primary;
    }

    @Transactional
    void extendPastMeeting(Meeting meeting) {
        Instant now = ledger.lockExisting(meeting.spaceId());
        Instant until =
                Collections.max(List.of(meeting.details().endsAt(), now)).plus(AFTER_THE_END);
        Sql.of(EXTEND_FUTURE_INVITATIONS, until, meeting.spaceId(), until).update(primary);
        List<UUID> due = Sql.of(DUE, meeting.spaceId(), now, until).ids(primary);
        for (List<UUID> ids : due.stream().gather(Gatherers.windowFixed(1_000)).toList()) {
            for (String text : List.of(EXTEND_LINKS, EXTEND_INVITATIONS)) {
                Sql.of(text, until).inList(ids).update(primary);
            }
        }
    }
}
