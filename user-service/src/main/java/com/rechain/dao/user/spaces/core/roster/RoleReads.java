package com.rechain.dao.user.spaces.core.roster;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads the roles of members from the replica, for requests that change nothing. */
@ApplicationScoped
public class RoleReads {
    private static final String ROLE =
            """
            SELECT role FROM membership WHERE space_id = ? AND account_id = ? AND state = 'ACTIVE'\
            """;

    private static final String ADMINS =
            "SELECT account_id FROM membership WHERE role IN ('OWNER', 'ADMIN') AND space_id = ? AND state = 'ACTIVE' LIMIT 100";

    private final ReplicaReads reads;

    RoleReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** The role of an account in a space; empty if it is not a member. */
    public Optional<SpaceRole> role(UUID spaceId, UUID accountId) {
        return reads.read(c ->
                Sql.of(ROLE, spaceId, accountId)
                        .first(c, row -> SpaceRole.valueOf(row.getString("role"))));
    }

    /** The owners and admins of a space. */
    public static List<UUID> admins(Connection connection, UUID spaceId) throws SQLException {
        return Sql.of(ADMINS, spaceId).ids(connection);
    }
}
