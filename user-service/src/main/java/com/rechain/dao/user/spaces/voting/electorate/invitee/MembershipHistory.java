package com.rechain.dao.user.spaces.voting.electorate.invitee;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.core.weight.WeightLedger;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The current or former membership of an invited account in a space.
 *
 * @param changedAt when the membership ended, if it has
 * @param hadWeight whether the last weight before leaving was above 0
 */
record MembershipHistory(
        MembershipState state, Instant joinedAt, Instant changedAt, boolean hadWeight) {
    private static final int BATCH = 1_000;
    private static final String FIND =
            """
            SELECT m.account_id, m.state, m.exclusion, m.joined_at, m.updated_at, COALESCE((
                SELECT c.weight FROM weight_checkpoint c
                WHERE c.space_id = m.space_id AND c.account_id = m.account_id AND c.source <> 'LEFT'
                ORDER BY c.effective_at DESC LIMIT 1), 0) AS weight
            FROM membership m WHERE m.space_id = ? AND m.account_id IN \
            """;

    /** Returns the histories by account id. Accounts without a membership row are left out. */
    static Map<UUID, MembershipHistory> findAll(
            Connection connection, UUID spaceId, Set<UUID> accounts) throws SQLException {
        List<UUID> all = List.copyOf(accounts);
        Map<UUID, MembershipHistory> found = new HashMap<>();
        for (int from = 0; from < all.size(); from += BATCH) {
            List<UUID> batch = all.subList(from, Math.min(all.size(), from + BATCH));
            Sql.of(FIND, spaceId)
                    .inList(batch)
                    .forEach(
                            connection, row -> found.put(Columns.id(row, "account_id"), read(row)));
        }
        return found;
    }

    /**
     * Whether the account was not a member at {@code at}, and could join by an invitation sent at
     * {@code sentAt}. An invitation sent before the membership ended is not valid.
     */
    boolean isInviteeAt(Instant at, Instant sentAt) {
        return switch (state) {
            case ACTIVE -> joinedAt.isAfter(at);
            case LEFT, REMOVED -> !changedAt.isAfter(at) && !sentAt.isBefore(changedAt);
            case BANNED -> false;
        };
    }

    /** Whether the account rejoins with weight 0 by default, following the rule in Roster. */
    boolean returnsWithoutWeight() {
        return state == MembershipState.REMOVED || !hadWeight;
    }

    private static MembershipHistory read(ResultSet row) throws SQLException {
        return new MembershipHistory(
                MembershipState.of(row.getString("state"), row.getString("exclusion")),
                Columns.instant(row, "joined_at"),
                Columns.instant(row, "updated_at"),
                !WeightLedger.weight(row).isZero());
    }
}
