package com.rechain.dao.user.operator;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The SQL of operators and their former handles, on the primary. */
@ApplicationScoped
class OperatorRows {
    private static final String SELECT =
            """
            SELECT a.id, a.handle, f.handle AS former_handle, a.display_name, a.email_key, a.email_verified_at,
                o.appointed_by, o.appointed_at
            FROM account a
                LEFT JOIN platform_operator o ON o.account_id = a.id
                LEFT JOIN former_operator_handle f ON f.handle = a.handle\
            """;
    private static final String APPOINT =
            "INSERT IGNORE INTO platform_operator (account_id, appointed_by, appointed_at) VALUES (?, ?, ?)";
    private static final String RELEASE =
            "INSERT IGNORE INTO former_operator_handle (handle, released_at) VALUES (?, ?)";

    private final Primary primary;

    OperatorRows(Primary primary) {
        this.primary = primary;
    }

    /** The account with this id, if it is active and can sign in. */
    Optional<OperatorAccount> find(UUID accountId) {
        return Sql.of(SELECT)
                .where("a.id = ?", accountId)
                .where("a.status = 'ACTIVE'")
                .where("a.home_space_id IS NULL")
                .first(primary, OperatorRows::account);
    }

    /** The active accounts that were appointed, or have one of these handles or email addresses. */
    List<OperatorAccount> list(Collection<String> handles, Collection<String> emailKeys) {
        // Collect the ids with a UNION first, so that each part can use its own index.
        Sql ids = Sql.of("SELECT account_id AS id FROM platform_operator");
        addAccounts(ids, "handle", handles);
        addAccounts(ids, "email_key", emailKeys);
        Sql list =
                Sql.of(SELECT)
                        .add(" JOIN (")
                        .add(ids)
                        .add(") candidate ON candidate.id = a.id")
                        .add(" WHERE a.status = 'ACTIVE'");
        return list.list(primary, OperatorRows::account);
    }

    private static void addAccounts(Sql ids, String column, Collection<String> values) {
        if (!values.isEmpty()) {
            ids.add(" UNION SELECT id FROM account WHERE " + column + " IN ").inList(values);
        }
    }

    /** Locks all rows, to serialize appointments and dismissals. */
    void lock() {
        Sql.of("SELECT account_id FROM platform_operator ORDER BY account_id FOR UPDATE")
                .list(primary, row -> Columns.id(row, "account_id"));
    }

    /** Returns false if the account was appointed before. */
    boolean appoint(UUID accountId, UUID by, Instant now) {
        return Sql.of(APPOINT, accountId, by, now).update(primary) == 1;
    }

    /** Returns false if the account was not appointed. */
    boolean dismiss(UUID accountId) {
        return Sql.of("DELETE FROM platform_operator WHERE account_id = ?", accountId)
                        .update(primary)
                == 1;
    }

    /** Records that an operator's handle was freed, so that its next owner is no operator. */
    void recordFormerHandle(String handle, Instant now) {
        Sql.of(RELEASE, handle, now).update(primary);
    }

    private static OperatorAccount account(ResultSet row) throws SQLException {
        return new OperatorAccount(
                Columns.id(row, "id"),
                row.getString("handle"),
                row.getString("former_handle") != null,
                row.getString("display_name"),
                row.getString("email_key"),
                Columns.instantOrNull(row, "email_verified_at") != null,
                Columns.idOrNull(row, "appointed_by"),
                Columns.instantOrNull(row, "appointed_at"));
    }
}
