package com.rechain.dao.voting.box.candidate;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.WithdrawalRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Withdraws candidates. It takes the same lock as closing the vote, so a withdrawal is either
 * refused or reflected in the result.
 */
@ApplicationScoped
class WithdrawalService {

    private final Primary primary;
    private final Outbox outbox;
    private final Invalidations invalidations;
    private final Clock clock;

    WithdrawalService(Primary primary, Outbox outbox, Invalidations invalidations, Clock clock) {
        this.primary = primary;
        this.outbox = outbox;
        this.invalidations = invalidations;
        this.clock = clock;
    }

    /** The payload of candidate.withdrawn.v1. */
    record CandidateWithdrawn(
            UUID proposalId, UUID spaceId, int choice, UUID enteredBy, Instant withdrawnAt) {}

    WithdrawalOutcome withdraw(Box box, int choice, UUID by) {
        if (!box.rules().isElection()) {
            return new WithdrawalOutcome.NoElection();
        }
        return box.rules().candidates(box.choices().size()).contains(choice)
                ? primary.transact(connection -> withdraw(connection, box, choice, by))
                : new WithdrawalOutcome.NoCandidate();
    }

    private WithdrawalOutcome withdraw(Connection connection, Box box, int choice, UUID by)
            throws SQLException {
        UUID proposalId = box.proposalId();
        BoxStatus status = BoxRows.lock(connection, proposalId).orElseThrow();
        SortedSet<Integer> withdrawn = new TreeSet<>(WithdrawalRows.find(connection, box));
        if (withdrawn.add(choice)) {
            Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
            Phase phase = status.phaseAt(now);
            if (phase != Phase.PENDING && phase != Phase.ACTIVE) {
                return new WithdrawalOutcome.TooLate(status.nameAt(now));
            }
            WithdrawalRows.add(connection, box, choice, by, now);
            outbox.append(
                    "candidate.withdrawn.v1",
                    proposalId,
                    new CandidateWithdrawn(proposalId, box.spaceId(), choice, by, now));
            invalidations.afterCommit(List.of(VoteChanges.tag(proposalId)));
        }
        return new WithdrawalOutcome.Withdrawn(List.copyOf(withdrawn));
    }
}
