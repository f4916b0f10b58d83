package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Stores the members of spaces and their roles, using the current transaction. For a space that is
 * older than this service, members without a special role may be missing.
 */
@ApplicationScoped
public class Members {
    private static final int ROWS_PER_INSERT = 1_000;
    private static final String ADD =
            "INSERT IGNORE INTO member (space_id, account_id, role, active) VALUES ";
    private static final String VALUES = "(?, ?, ?, ?)";
    private static final String CHANGE =
            "UPDATE member SET role = ?, active = ? WHERE space_id = ? AND account_id = ?";
    private static final String WITH_ROLE =
            "SELECT account_id FROM member WHERE space_id = ? AND active = TRUE AND role IN ";
    private static final String ACTIVE =
            "SELECT account_id FROM member FORCE INDEX (PRIMARY) WHERE space_id = ? AND account_id > ? AND active = TRUE ORDER BY account_id LIMIT ?";
    private static final String DEPARTED =
            "SELECT account_id FROM member WHERE active = FALSE AND space_id = ? AND account_id IN ";

    private final Primary primary;

    Members(Primary primary) {
        this.primary = primary;
    }

    /** A current or former member of a space. */
    public record Member(UUID accountId, String role, boolean active) {}

    public void store(UUID spaceId, UUID accountId, String role, boolean active) {
        primary.call(connection -> {
            Sql.of(ADD).add(VALUES, spaceId, accountId, role, active).update(connection);
            return Sql.of(CHANGE, role, active, spaceId, accountId).update(connection);
        });
    }

    /** Adds members of a space. Members who are known here stay as they are. */
    public void add(UUID spaceId, List<Member> members) {
        members.stream()
                .gather(Gatherers.windowFixed(ROWS_PER_INSERT))
                .forEach(some -> Sql.of(ADD).rows(some, one -> row(spaceId, one)).update(primary));
    }

    private static List<@Nullable Object> row(UUID spaceId, Member member) {
        return Sql.row(spaceId, member.accountId(), member.role(), member.active());
    }

    /** One page of the space's current members, sorted by id. */
    public List<UUID> active(UUID spaceId, @Nullable UUID after, int limit) {
        UUID from = after == null ? Ids.BEFORE_ALL : after;
        return Sql.of(ACTIVE, spaceId, from, limit).ids(primary);
    }

    public List<UUID> admins(UUID spaceId) {
        return find(SpaceRole::isOwnerOrAdmin, spaceId);
    }

    public List<UUID> moderators(UUID spaceId) {
        return find(SpaceRole::moderates, spaceId);
    }

    /** Filters the ids to the people who have not left the space. */
    public List<UUID> withoutDeparted(UUID spaceId, Collection<UUID> accountIds) {
        if (accountIds.isEmpty()) {
            return List.of();
        }
        Set<UUID> departed =
                new HashSet<>(Sql.of(DEPARTED, spaceId).inList(accountIds).ids(primary));
        return accountIds.stream().filter(id -> !departed.contains(id)).toList();
    }

    private List<UUID> find(Predicate<SpaceRole> which, UUID spaceId) {
        Object[] roles = SpaceRole.ascending().stream().filter(which).toArray();
        return Sql.of(WITH_ROLE, spaceId).inList(roles).ids(primary);
    }
}
