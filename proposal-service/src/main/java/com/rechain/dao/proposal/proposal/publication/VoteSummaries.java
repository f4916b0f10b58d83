package com.rechain.dao.proposal.proposal.publication;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.MeetingColumn;
import com.rechain.dao.proposal.proposal.action.ActionPlan;
import com.rechain.dao.proposal.proposal.content.RunoffRules;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.tally.rules.Rules;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads summaries of published proposals from the primary, because a replica may be behind. */
@ApplicationScoped
class VoteSummaries {
    private static final String COLUMNS =
            """
            SELECT id, space_id, author_id, number, title, started_at, ends_at, concluded_at, canceled_at, rules, runoff_of, meeting
            FROM proposal WHERE \
            """;
    private static final String RUNNING =
            "status = 'PUBLISHED' AND started_at IS NOT NULL AND id > ? ORDER BY id LIMIT ?";

    private static final String BEFORE_AN_ELECTORATE =
            """
            SELECT number, rules, plan, electorate_ready_at FROM proposal
            WHERE space_id = ? AND status IN ('SIGNING', 'PUBLISHED') ORDER BY number\
            """;

    private final Primary primary;

    VoteSummaries(Primary primary) {
        this.primary = primary;
    }

    /** Returns the summaries of these proposals. Unpublished ones are left out. */
    List<VoteSummary> find(List<UUID> ids) {
        return Sql.of(COLUMNS)
                .add("published_at IS NOT NULL AND id IN ")
                .inList(ids)
                .list(primary, VoteSummaries::summary);
    }

    /** One page of the votes that have begun and are not decided, sorted by id. */
    List<VoteSummary> running(@Nullable UUID after, int limit) {
        return Sql.of(COLUMNS)
                .add(RUNNING, after == null ? Ids.BEFORE_ALL : after, limit)
                .list(primary, VoteSummaries::summary);
    }

    /**
     * The numbers of the proposals that block a change of the space's weight decimals: they contain
     * weight amounts, and their electorate (or a possible runoff's) is not frozen yet.
     */
    List<Long> waitingWithAmounts(UUID spaceId) {
        return Sql.of(BEFORE_AN_ELECTORATE, spaceId)
                .list(primary, VoteSummaries::numberIfWaiting)
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Long> numberIfWaiting(ResultSet row) throws SQLException {
        Rules rules = Rules.parse(row.getString("rules")).orElseThrow();
        boolean waits =
                Columns.instantOrNull(row, "electorate_ready_at") == null
                        || RunoffRules.mayFollow(rules);
        return waits
                        && WeightAmounts.hasAmounts(
                                rules.toJson(),
                                ActionPlan.parse(row.getString("plan")).actionsJson())
                ? Optional.of(row.getLong("number"))
                : Optional.empty();
    }

    private static VoteSummary summary(ResultSet row) throws SQLException {
        Rules rules = Rules.parse(row.getString("rules")).orElseThrow();
        return new VoteSummary(
                Columns.id(row, "id"),
                Columns.id(row, "space_id"),
                Columns.id(row, "author_id"),
                row.getLong("number"),
                row.getString("title"),
                Columns.instantOrNull(row, "started_at"),
                Columns.instant(row, "ends_at"),
                Columns.instantOrNull(row, "concluded_at"),
                Columns.instantOrNull(row, "canceled_at"),
                rules.system().code(),
                rules.isElection(),
                Columns.idOrNull(row, "runoff_of"),
                MeetingColumn.read(row));
    }
}
