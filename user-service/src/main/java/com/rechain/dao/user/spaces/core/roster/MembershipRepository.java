package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores memberships on the primary. Writers must hold the space's {@code WeightLedger} lock. */
@ApplicationScoped
public class MembershipRepository {
    private static final String FIND =
            "SELECT * FROM membership WHERE space_id = ? AND account_id = ?";
    private static final String ACTIVE_BY_ACCOUNT =
            "SELECT * FROM membership WHERE account_id = ? AND state = 'ACTIVE' ORDER BY space_id";
    private static final String OTHER_MEMBER_WITH_ROLE =
            """
            SELECT role FROM membership
            WHERE space_id = ? AND account_id <> ? AND state = 'ACTIVE' AND role LIKE ? LIMIT 1\
            """;
    private static final String INSERT =
            """
            INSERT INTO membership (space_id, account_id, role, state, exclusion, joined_at, updated_at)
            VALUES (?, ?, ?, ?, ?, ?, ?)\
            """;
    private static final String UPDATE =
            """
            UPDATE membership SET role = ?, state = ?, exclusion = ?, joined_at = ?, updated_at = ?
            WHERE space_id = ? AND account_id = ?\
            """;

    private final Primary primary;

    MembershipRepository(Primary primary) {
        this.primary = primary;
    }

    public Optional<Membership> find(UUID spaceId, UUID accountId) {
        return Sql.of(FIND, spaceId, accountId).first(primary, MembershipRepository::membership);
    }

    /**
     * The active memberships of an account, by space. Every transaction locks spaces in this order,
     * so that two of them cannot deadlock.
     */
    List<Membership> findActiveByAccount(UUID accountId) {
        return Sql.of(ACTIVE_BY_ACCOUNT, accountId).list(primary, MembershipRepository::membership);
    }

    /** Whether this member is the only owner of the space. */
    public boolean isLastOwner(Membership membership) {
        return membership.isOwner()
                && !hasOther(membership.spaceId(), membership.accountId(), SpaceRole.OWNER.name());
    }

    /** Whether the space has members besides {@code accountId}. */
    boolean hasOtherMember(UUID spaceId, UUID accountId) {
        return hasOther(spaceId, accountId, "%");
    }

    void insert(Membership member, Instant now) {
        Sql insert = Sql.of(INSERT, member.spaceId(), member.accountId());
        withValues(insert, member, now).update(primary);
    }

    void update(Membership member, Instant now) {
        Sql update = withValues(Sql.of(UPDATE), member, now);
        update.with(member.spaceId(), member.accountId()).update(primary);
    }

    /** Adds the columns after the key, which INSERT and UPDATE list in the same order. */
    private static Sql withValues(Sql statement, Membership member, Instant now) {
        MembershipState state = member.state();
        return statement.with(
                member.role(), state.activeOrLeft(), state.exclusion(), member.joinedAt(), now);
    }

    private boolean hasOther(UUID spaceId, UUID accountId, String rolePattern) {
        return Sql.of(OTHER_MEMBER_WITH_ROLE, spaceId, accountId, rolePattern).exists(primary);
    }

    private static Membership membership(ResultSet row) throws SQLException {
        return new Membership(
                Columns.id(row, "space_id"),
                Columns.id(row, "account_id"),
                SpaceRole.valueOf(row.getString("role")),
                MembershipState.of(row.getString("state"), row.getString("exclusion")),
                Columns.instant(row, "joined_at"));
    }
}
