package com.rechain.dao.proposal.proposal.execution.attempt;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The actions of succeeded proposals and their attempts, on the primary. Lock the proposal before
 * writing.
 */
@ApplicationScoped
public class ActionRepository {
    private static final String ADD =
            """
            INSERT INTO proposal_action (proposal_id, position, execution_id, status, tries)
            VALUES (?, ?, ?, 'PENDING', 0)\
            """;
    private static final String FIND =
            """
            SELECT position, execution_id, status, tries, done_at, done_by, note FROM proposal_action
            WHERE proposal_id = ? ORDER BY position\
            """;
    private static final String ATTEMPTS =
            """
            SELECT position, attempt, started_at, ended_at, result, detail FROM proposal_action_attempt
            WHERE proposal_id = ? ORDER BY position, attempt\
            """;
    private static final String INCREMENT_TRIES =
            "UPDATE proposal_action SET tries = tries + 1 WHERE proposal_id = ? AND position = ?";
    private static final String NEXT_ATTEMPT =
            """
            SELECT COALESCE(MAX(attempt), 0) + 1 AS next FROM proposal_action_attempt
            WHERE proposal_id = ? AND position = ?\
            """;
    private static final String BEGIN =
            """
            INSERT INTO proposal_action_attempt (proposal_id, position, attempt, started_at)
            VALUES (?, ?, ?, ?)\
            """;
    private static final String END =
            """
            UPDATE proposal_action_attempt SET ended_at = ?, result = ?, detail = ?
            WHERE proposal_id = ? AND position = ? AND attempt = ?\
            """;
    private static final String DONE =
            """
            UPDATE proposal_action SET status = 'DONE', done_at = ?, done_by = ?, note = ?
            WHERE proposal_id = ? AND position = ?\
            """;
    private static final String FAIL =
            "UPDATE proposal_action SET status = 'FAILED' WHERE proposal_id = ? AND position = ?";
    private static final String RETRY =
            """
            UPDATE proposal_action SET status = 'PENDING', tries = 0
            WHERE proposal_id = ? AND status <> 'DONE'\
            """;

    private final Primary primary;

    ActionRepository(Primary primary) {
        this.primary = primary;
    }

    /** Adds {@code count} pending actions to the proposal. */
    public void add(UUID proposalId, int count) {
        for (int position = 1; position <= count; position++) {
            Sql.of(ADD, proposalId, position, Ids.next()).update(primary);
        }
    }

    /** The actions of the proposal, in their order. */
    public List<ActionRow> list(UUID proposalId) {
        return query(FIND, ActionRepository::action, proposalId);
    }

    public Optional<ActionRow> firstUnfinished(UUID proposalId) {
        return list(proposalId).stream()
                .filter(row -> row.status() != ActionStatus.DONE)
                .findFirst();
    }

    /** All attempts of the proposal's actions, in their order. */
    public List<AttemptView> attempts(UUID proposalId) {
        return query(ATTEMPTS, ActionRepository::attempt, proposalId);
    }

    /** Records the start of an attempt, and returns its number. */
    public int begin(UUID proposalId, int position, Instant now) {
        int attempt =
                query(NEXT_ATTEMPT, row -> row.getInt("next"), proposalId, position).getFirst();
        Sql.of(INCREMENT_TRIES, proposalId, position).update(primary);
        Sql.of(BEGIN, proposalId, position, attempt, now).update(primary);
        return attempt;
    }

    public void end(LeasedAction leased, ActionResult result, Instant now) {
        String name =
                switch (result) {
                    case ActionResult.Done _ -> "DONE";
                    case ActionResult.Unsure _ -> "UNSURE";
                    case ActionResult.Refused _ -> "REFUSED";
                };
        Sql.of(
                        END,
                        now,
                        name,
                        result.detail(),
                        leased.proposalId(),
                        leased.position(),
                        leased.attempt())
                .update(primary);
    }

    /** Marks an action as done. The admin and the note are null unless it is manual. */
    public void markDone(
            UUID proposalId, int position, @Nullable UUID by, @Nullable String note, Instant now) {
        Sql.of(DONE, now, by, note, proposalId, position).update(primary);
    }

    /** Marks an action as failed, so that it waits until an admin retries it. */
    public void markFailed(UUID proposalId, int position) {
        Sql.of(FAIL, proposalId, position).update(primary);
    }

    /** Resets all unfinished actions to pending. */
    public void retry(UUID proposalId) {
        Sql.of(RETRY, proposalId).update(primary);
    }

    private static ActionRow action(ResultSet row) throws SQLException {
        return new ActionRow(
                row.getInt("position"),
                Columns.id(row, "execution_id"),
                ActionStatus.valueOf(row.getString("status")),
                row.getInt("tries"),
                Columns.instantOrNull(row, "done_at"),
                Columns.idOrNull(row, "done_by"),
                row.getString("note"));
    }

    private static AttemptView attempt(ResultSet row) throws SQLException {
        return new AttemptView(
                row.getInt("position"),
                row.getInt("attempt"),
                Columns.instant(row, "started_at"),
                Columns.instantOrNull(row, "ended_at"),
                row.getString("result"),
                row.getString("detail"));
    }

    private <T> List<T> query(
            String sql, SqlFunction<ResultSet, T> form, @Nullable Object... parameters) {
        return Sql.of(sql, parameters).list(primary, form);
    }
}
