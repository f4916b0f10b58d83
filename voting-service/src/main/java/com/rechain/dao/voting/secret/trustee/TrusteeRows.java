package com.rechain.dao.voting.secret.trustee;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The SQL of trustees, the members who each hold a part of the key of a space's secret votes. */
public final class TrusteeRows {
    private static final String GROUP =
            "SELECT id, state, threshold, named_by, named_at FROM trustee_group WHERE space_id = ? AND ";
    private static final String MEMBERS =
            "SELECT seat, user_id, certificate, polynomial, share, sent_at FROM trustee WHERE space_id = ? AND group_id = ? ORDER BY seat";
    private static final String ADD_GROUP =
            "INSERT INTO trustee_group (space_id, id, state, threshold, named_by, named_at) VALUES (?, ?, 'FORMING', ?, ?, ?)";
    private static final String ADD =
            "INSERT INTO trustee (space_id, group_id, seat, user_id) VALUES (?, ?, ?, ?)";
    private static final String SEND =
            "UPDATE trustee SET %s = ?, sent_at = ? WHERE space_id = ? AND group_id = ? AND seat = ?";
    private static final String SET_STATE =
            "UPDATE trustee_group SET state = ? WHERE space_id = ? AND id = ?";
    private static final String RETIRE =
            "UPDATE trustee_group SET state = 'RETIRED' WHERE space_id = ? AND state = ?";

    private static final String REMIND =
            "UPDATE trustee SET reminded_at = ? WHERE space_id = ? AND group_id = ? AND seat = ? AND (reminded_at IS NULL OR reminded_at < ?)";

    private TrusteeRows() {}

    public static Optional<TrusteeGroup> find(Connection connection, UUID spaceId, UUID id)
            throws SQLException {
        return read(connection, spaceId, "id = ?", id);
    }

    public static Optional<TrusteeGroup> newest(
            Connection connection, UUID spaceId, TrusteeGroup.State state) throws SQLException {
        return read(connection, spaceId, "state = ? ORDER BY id DESC LIMIT 1", state);
    }

    static Optional<TrusteeGroup> lock(Connection connection, UUID spaceId, UUID id)
            throws SQLException {
        return read(connection, spaceId, "id = ? FOR UPDATE", id);
    }

    static void add(Connection connection, TrusteeGroup group) throws SQLException {
        Sql.of(ADD_GROUP)
                .with(
                        group.spaceId(),
                        group.id(),
                        group.threshold(),
                        group.namedBy(),
                        group.namedAt())
                .update(connection);
        for (TrusteeGroup.Trustee trustee : group.trustees()) {
            Sql.of(ADD, group.spaceId(), group.id(), trustee.seat(), trustee.userId())
                    .update(connection);
        }
    }

    static void storeMessage(
            Connection connection,
            TrusteeGroup group,
            int seat,
            TrusteeGroup.Round round,
            String message,
            Instant now)
            throws SQLException {
        Sql.of(SEND.formatted(round.name().toLowerCase(Locale.ROOT)))
                .with(message, now, group.spaceId(), group.id(), seat)
                .update(connection);
    }

    /** Records a reminder; returns false if the trustee was reminded after {@code since}. */
    static boolean markReminded(
            Connection connection, TrusteeGroup group, int seat, Instant now, Instant since)
            throws SQLException {
        return Sql.of(REMIND, now, group.spaceId(), group.id(), seat, since).update(connection)
                == 1;
    }

    static int setState(Connection connection, UUID spaceId, UUID id, TrusteeGroup.State to)
            throws SQLException {
        return Sql.of(SET_STATE, to, spaceId, id).update(connection);
    }

    static void retire(Connection connection, UUID spaceId, TrusteeGroup.State state)
            throws SQLException {
        Sql.of(RETIRE, spaceId, state).update(connection);
    }

    private static Optional<TrusteeGroup> read(
            Connection connection, UUID spaceId, String condition, Object value)
            throws SQLException {
        Optional<TrusteeGroup> found =
                Sql.of(GROUP + condition, spaceId, value)
                        .first(
                                connection,
                                row ->
                                        new TrusteeGroup(
                                                spaceId,
                                                Columns.id(row, 1),
                                                TrusteeGroup.State.valueOf(row.getString(2)),
                                                row.getInt(3),
                                                Columns.id(row, 4),
                                                Columns.instant(row, 5),
                                                List.of()));
        if (found.isEmpty()) {
            return found;
        }
        TrusteeGroup group = found.get();
        return Optional.of(
                new TrusteeGroup(
                        spaceId,
                        group.id(),
                        group.state(),
                        group.threshold(),
                        group.namedBy(),
                        group.namedAt(),
                        Sql.of(MEMBERS, spaceId, group.id())
                                .list(connection, TrusteeRows::trustee)));
    }

    private static TrusteeGroup.Trustee trustee(ResultSet row) throws SQLException {
        List<String> sent =
                Stream.of(row.getString(3), row.getString(4), row.getString(5))
                        .filter(Objects::nonNull)
                        .toList();
        return new TrusteeGroup.Trustee(
                row.getInt(1), Columns.id(row, 2), sent, Columns.instantOrNull(row, 6));
    }
}
