package com.rechain.dao.proposal.comment.discussion;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.comment.discussion.ModerationLog.ModerationTarget;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Optional;
import java.util.UUID;

/** Closes and reopens discussions, and decides who may write in them. */
@ApplicationScoped
public class Discussions {
    private static final String FIND =
            "SELECT proposal_id, closed_at, closed_by, reason FROM closed_discussion WHERE proposal_id = ?";
    private static final String CLOSE =
            "INSERT IGNORE INTO closed_discussion (proposal_id, closed_at, closed_by, reason) VALUES (?, ?, ?, ?)";
    private static final String OPEN = "DELETE FROM closed_discussion WHERE proposal_id = ?";

    private final MutedMembers muted;
    private final ModerationLog log;
    private final Primary primary;
    private final PrimaryFirstReads reads;
    private final Clock clock;

    Discussions(
            MutedMembers muted,
            ModerationLog log,
            Primary primary,
            PrimaryFirstReads reads,
            Clock clock) {
        this.muted = muted;
        this.log = log;
        this.primary = primary;
        this.reads = reads;
        this.clock = clock;
    }

    /** Returns the error if the discussion is closed or the member is muted; otherwise empty. */
    public Optional<Problem> refusal(UUID spaceId, UUID proposalId, UUID userId) {
        DiscussionView discussion = find(proposalId);
        if (!discussion.open()) {
            return Optional.of(
                    ProposalProblem.DISCUSSION_CLOSED.with(
                            "Moderators have closed this discussion: " + discussion.reason()));
        }
        return refusalIfMuted(spaceId, userId);
    }

    /** The problem if moderators have muted the member. */
    public Optional<Problem> refusalIfMuted(UUID spaceId, UUID userId) {
        return muted.until(spaceId, userId)
                .map(until ->
                        ProposalProblem.MUTED
                                .with("You may comment in this space again after " + until + ".")
                                .and("mutedUntil", until));
    }

    public DiscussionView find(UUID proposalId) {
        return reads.read(connection -> find(connection, proposalId));
    }

    public static DiscussionView find(Connection connection, UUID proposalId) throws SQLException {
        return Sql.of(FIND, proposalId)
                .first(connection, Discussions::closed)
                .orElseGet(() -> DiscussionView.open(proposalId));
    }

    /** Closes the discussion of a new proposal, without an entry in the moderation log. */
    public void closeFromTheStart(UUID proposalId, UUID by, String reason) {
        Sql.of(CLOSE, proposalId, clock.instant(), by, reason).update(primary);
    }

    /** Closes the discussion. Repeating it changes nothing. */
    @Transactional
    public void close(UUID spaceId, UUID proposalId, UUID moderatorId, String reason) {
        int closed =
                Sql.of(CLOSE, proposalId, clock.instant(), moderatorId, reason).update(primary);
        if (closed == 1) {
            log.add(
                    ModerationAction.DISCUSSION_CLOSED,
                    moderatorId,
                    new ModerationTarget(spaceId, proposalId, null, null),
                    reason);
        }
    }

    /** Opens the discussion again. Repeating it changes nothing. */
    @Transactional
    public void open(UUID spaceId, UUID proposalId, UUID moderatorId, String reason) {
        int opened = Sql.of(OPEN, proposalId).update(primary);
        if (opened == 1) {
            log.add(
                    ModerationAction.DISCUSSION_OPENED,
                    moderatorId,
                    new ModerationTarget(spaceId, proposalId, null, null),
                    reason);
        }
    }

    private static DiscussionView closed(ResultSet row) throws SQLException {
        return new DiscussionView(
                Columns.id(row, 1),
                false,
                Columns.instant(row, 2),
                Columns.id(row, 3),
                row.getString(4));
    }
}
