package com.rechain.dao.notification.facts.copy;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** Stores who delegates weight to whom, so that delegates can be notified of changes. */
@ApplicationScoped
public class Delegations {
    private static final String FIND =
            """
            SELECT delegate_id FROM delegation
            WHERE space_id = ? AND delegator_id = ? AND scope = ?\
            """;
    private static final int ROWS_PER_INSERT = 1_000;
    private static final String ADD =
            "INSERT INTO delegation (space_id, delegator_id, scope, delegate_id) VALUES ";
    private static final String REMOVE =
            "DELETE FROM delegation WHERE space_id = ? AND delegator_id = ? AND scope = ?";
    private static final String FIND_ALL =
            "SELECT delegate_id FROM delegation WHERE space_id = ? AND delegator_id = ?";
    private static final String FIND_IN_SPACES =
            "SELECT space_id, delegator_id, delegate_id FROM delegation WHERE space_id IN ";
    private static final String REMOVE_FROM =
            "DELETE FROM delegation WHERE space_id = ? AND delegator_id = ?";
    private static final String REMOVE_TO =
            "DELETE FROM delegation WHERE space_id = ? AND delegate_id = ?";

    private final Primary primary;

    Delegations(Primary primary) {
        this.primary = primary;
    }

    /** The delegates that a member has added and removed. */
    public record Change(Set<UUID> given, Set<UUID> takenBack) {}

    /** A member who delegates weight to another one. */
    public record Delegation(UUID delegatorId, String scope, UUID delegateId) {}

    /** A delegation in a space, for any scope. */
    public record DelegationEdge(UUID spaceId, UUID delegatorId, UUID delegateId) {}

    /** Looks up which of these (one or more) delegations exist. May return others too. */
    public List<DelegationEdge> findExisting(List<DelegationEdge> edges) {
        Object[] spaces = edges.stream().map(DelegationEdge::spaceId).distinct().toArray();
        Object[] delegators = edges.stream().map(DelegationEdge::delegatorId).distinct().toArray();
        return Sql.of(FIND_IN_SPACES)
                .inList(spaces)
                .add(" AND delegator_id IN ")
                .inList(delegators)
                .list(
                        primary,
                        row ->
                                new DelegationEdge(
                                        Columns.id(row, 1),
                                        Columns.id(row, 2),
                                        Columns.id(row, 3)));
    }

    /** Adds delegations that this service does not know yet. */
    public void add(UUID spaceId, List<Delegation> delegations) {
        delegations.stream()
                .gather(Gatherers.windowFixed(ROWS_PER_INSERT))
                .forEach(some -> Sql.of(ADD).rows(some, one -> row(spaceId, one)).update(primary));
    }

    private static List<@Nullable Object> row(UUID spaceId, Delegation one) {
        return Sql.row(spaceId, one.delegatorId(), one.scope(), one.delegateId());
    }

    /** Replaces the delegates that a member has for one scope. */
    public Change replace(UUID spaceId, UUID delegatorId, String scope, Set<UUID> delegates) {
        return primary.call(connection -> {
            Set<UUID> before = find(connection, FIND, spaceId, delegatorId, scope);
            Sql.of(REMOVE, spaceId, delegatorId, scope).update(connection);
            add(
                    spaceId,
                    delegates.stream()
                            .map(delegate -> new Delegation(delegatorId, scope, delegate))
                            .toList());
            return new Change(without(delegates, before), without(before, delegates));
        });
    }

    /**
     * Removes the delegations from and to a member who has left.
     *
     * @return the member's former delegates
     */
    public Set<UUID> removeAllOf(UUID spaceId, UUID memberId) {
        return primary.call(connection -> {
            Set<UUID> delegates = find(connection, FIND_ALL, spaceId, memberId);
            Sql.of(REMOVE_FROM, spaceId, memberId).update(connection);
            Sql.of(REMOVE_TO, spaceId, memberId).update(connection);
            return delegates;
        });
    }

    private static Set<UUID> find(Connection connection, String sql, Object... parameters)
            throws SQLException {
        return new HashSet<>(Sql.of(sql, parameters).ids(connection));
    }

    private static Set<UUID> without(Set<UUID> all, Set<UUID> some) {
        Set<UUID> rest = new HashSet<>(all);
        rest.removeAll(some);
        return rest;
    }
}
