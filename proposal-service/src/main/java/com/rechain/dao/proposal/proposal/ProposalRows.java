package com.rechain.dao.proposal.proposal;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.proposal.proposal.content.FrozenSettingsConverter;
import com.rechain.dao.proposal.proposal.content.TextListConverter;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Timeline;
import com.rechain.dao.proposal.proposal.state.Timelock;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads each {@link ProposalRow} by JDBC, from the primary or a replica. */
public final class ProposalRows {
    private static final String FIND = "SELECT p.* FROM proposal p WHERE p.id = ?";

    private ProposalRows() {}

    /** The proposal {@code id} on the primary, if there is one. */
    public static Optional<ProposalRow> find(Primary primary, UUID id) {
        return primary.call(connection -> find(connection, id));
    }

    public static Optional<ProposalRow> find(Connection connection, UUID id) throws SQLException {
        return Sql.of(FIND, id).first(connection, ProposalRows::read);
    }

    /** The proposal in the current row of a query result, which must have all columns. */
    public static ProposalRow read(ResultSet row) throws SQLException {
        return new ProposalRow(
                identity(row),
                row.getString("kind"),
                wording(row),
                row.getString("rules_hash"),
                timeline(row),
                timestamps(row),
                new Revisions(
                        row.getInt("revision"),
                        Columns.integerOrNull(row, "published_revision"),
                        row.getLong("version")),
                signingAndExecution(row),
                movedEnd(row),
                new RunoffLinks(
                        Columns.idOrNull(row, "runoff_of"),
                        Columns.idOrNull(row, "runoff_proposal_id")),
                Withdrawals.parse(row.getString("withdrawn")),
                WeightScale.read(row),
                MeetingColumn.read(row));
    }

    /** The fields that decide the state. The query result needs only their columns. */
    public static Timeline timeline(ResultSet row) throws SQLException {
        String outcome = row.getString("outcome");
        return new Timeline(
                ProposalStatus.valueOf(row.getString("status")),
                outcome == null ? null : ProposalOutcome.valueOf(outcome),
                Columns.instantOrNull(row, "starts_at"),
                Columns.instant(row, "ends_at"),
                Columns.instantOrNull(row, "electorate_ready_at"),
                timelock(row));
    }

    private static Proposal.Identity identity(ResultSet row) throws SQLException {
        return new Proposal.Identity(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                row.getLong("number"),
                Columns.id(row, "author_id"));
    }

    private static Wording wording(ResultSet row) throws SQLException {
        return new Wording(
                row.getString("title"),
                row.getString("body"),
                row.getString("voting_system"),
                TextListConverter.read(row.getString("choices")),
                TextListConverter.read(row.getString("labels")),
                row.getString("rules"),
                Columns.instantOrNull(row, "starts_at"),
                Columns.instant(row, "ends_at"),
                ActionPlan.parse(row.getString("plan")));
    }

    private static @Nullable Timelock timelock(ResultSet row) throws SQLException {
        Instant challengeEndsAt = Columns.instantOrNull(row, "challenge_ends_at");
        return challengeEndsAt == null
                ? null
                : new Timelock(
                        challengeEndsAt,
                        Columns.instant(row, "eta"),
                        Columns.instant(row, "expires_at"));
    }

    private static @Nullable MovedEnd movedEnd(ResultSet row) throws SQLException {
        Instant scheduled = Columns.instantOrNull(row, "scheduled_ends_at");
        return scheduled == null
                ? null
                : new MovedEnd(scheduled, Columns.instant(row, "end_moved_at"));
    }

    private static SigningAndExecution signingAndExecution(ResultSet row) throws SQLException {
        return new SigningAndExecution(
                FrozenSettingsConverter.read(row.getString("terms")),
                row.getString("actions_hash"),
                row.getInt("signatures"),
                Columns.instantOrNull(row, "executed_at"),
                cancellation(row, "vetoed_at", "vetoed_by", "veto_reason"));
    }

    private static ProposalTimestamps timestamps(ResultSet row) throws SQLException {
        return new ProposalTimestamps(
                Columns.instant(row, "created_at"),
                Columns.instant(row, "updated_at"),
                Columns.instantOrNull(row, "published_at"),
                Columns.instantOrNull(row, "started_at"),
                cancellation(row, "canceled_at", "canceled_by", "cancel_reason"),
                Columns.instantOrNull(row, "concluded_at"));
    }

    private static @Nullable Cancellation cancellation(
            ResultSet row, String atColumn, String byColumn, String reasonColumn)
            throws SQLException {
        Instant at = Columns.instantOrNull(row, atColumn);
        return at == null
                ? null
                : new Cancellation(at, Columns.id(row, byColumn), row.getString(reasonColumn));
    }
}
