package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.text.WalletNames;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the names of accounts and of invited people from the replica. */
@ApplicationScoped
class NameReads {
    private static final String ACCOUNTS =
            "SELECT id, display_name, wallet_address FROM account WHERE status <> 'DELETED' AND id IN ";

    // Hides the account behind an invited email address until it has accepted.
    private static final String INVITED =
            """
            SELECT frozen.id, COALESCE(a.display_name, i.invitee_name), a.wallet_address FROM invitation frozen
            JOIN invitation i ON i.id = COALESCE(frozen.corrected_to, frozen.id)
            LEFT JOIN account a ON a.status <> 'DELETED'
                AND a.id = IF(i.state = 'ACCEPTED', i.answered_by, IF(i.address IS NULL, i.account_id, NULL))
            WHERE frozen.space_id = ? AND frozen.id IN \
            """;

    /** Strips emails from names: imported lists often have them in the name column. */
    private static final Pattern EMAIL_ADDRESS = Pattern.compile("\\S+@\\S+\\.\\S+");

    private final ReplicaReads reads;

    NameReads(ReplicaReads reads) {
        this.reads = reads;
    }

    record Name(UUID id, String name) {}

    /** Leaves out closed accounts, and invitations without a name. */
    List<Name> findNames(UUID spaceId, List<UUID> ids) {
        return Stream.of(Sql.of(ACCOUNTS), Sql.of(INVITED, spaceId))
                .map(query -> query.inList(ids))
                .flatMap(query -> reads.read(c -> query.list(c, NameReads::read)).stream())
                .filter(one -> !one.name().isEmpty())
                .toList();
    }

    private static Name read(ResultSet row) throws SQLException {
        String name = Objects.requireNonNullElse(row.getString(2), "");
        String withoutEmail = EMAIL_ADDRESS.matcher(name).replaceAll("").strip();
        return new Name(Columns.id(row, 1), WalletNames.label(withoutEmail, row.getString(3)));
    }
}
