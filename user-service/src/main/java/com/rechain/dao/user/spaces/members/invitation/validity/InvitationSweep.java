package com.rechain.dao.user.spaces.members.invitation.validity;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationRows;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.UUID;

/**
 * Periodically reviews all pending invitations. It catches invalid ones that an older release left
 * behind, also during an upgrade, and ones from a list that was sent while its sender or an invitee
 * changed.
 */
@ApplicationScoped
class InvitationSweep {
    private static final int BATCH_SIZE = 500;

    private static final String SPACES =
            "SELECT DISTINCT space_id FROM invitation WHERE state = 'PENDING' AND expires_at > ?";
    private static final String NEXT =
            "SELECT * FROM invitation WHERE space_id = ? AND state = 'PENDING' AND id > ? ORDER BY id LIMIT ?";

    private final InvitationReview review;
    private final WeightLedger ledger;
    private final Primary primary;
    private final Clock clock;

    InvitationSweep(InvitationReview review, WeightLedger ledger, Primary primary, Clock clock) {
        this.review = review;
        this.ledger = ledger;
        this.primary = primary;
        this.clock = clock;
    }

    @Scheduled(every = "6h", delayed = "1m")
    void sweep() {
        Sql.of(SPACES, clock.instant()).ids(primary).forEach(this::sweep);
    }

    /** Works in batches, so that the roster is locked only briefly. */
    private void sweep(UUID spaceId) {
        List<Invitation> batch = reviewBatch(spaceId, Ids.BEFORE_ALL);
        while (batch.size() == BATCH_SIZE) {
            batch = reviewBatch(spaceId, batch.getLast().id());
        }
    }

    private List<Invitation> reviewBatch(UUID spaceId, UUID after) {
        return QuarkusTransaction.requiringNew()
                .call(() -> {
                    ledger.lockExisting(spaceId);
                    List<Invitation> batch =
                            Sql.of(NEXT, spaceId, after, BATCH_SIZE)
                                    .list(primary, InvitationRows::invitation);
                    review.endInvalidAndKeepValid(spaceId, batch);
                    return batch;
                });
    }
}
