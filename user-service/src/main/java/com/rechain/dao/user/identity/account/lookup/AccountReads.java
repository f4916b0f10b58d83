package com.rechain.dao.user.identity.account.lookup;

import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/** Reads profiles from the replica. */
@ApplicationScoped
public class AccountReads {
    private static final String BY_ID = "SELECT * FROM account WHERE id = ?";

    private final ReplicaReads reads;

    AccountReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /**
     * The account as its owner sees it; empty if it was closed. A caller with an access token has
     * an account, so a miss on the replica falls back to the primary.
     */
    public Optional<AccountView> findOwn(UUID id) {
        SqlFunction<Connection, Optional<AccountView>> find =
                c -> Sql.of(BY_ID, id).first(c, AccountReads::view);
        return reads.read(find)
                .or(() -> reads.read(ReplicaReads.NEWEST, find).value())
                .filter(account -> account.status() != AccountStatus.DELETED);
    }

    /** The public profile. A closed account has a placeholder name and handle. */
    public Optional<PublicAccountView> findPublic(UUID id) {
        return reads.read(c -> Sql.of(BY_ID, id).first(c, AccountReads::publicView));
    }

    /** The public text in which an active user presents themselves as a delegate. */
    public Optional<String> statement(UUID id) {
        return reads.read(c -> Sql.of(BY_ID, id).first(c, AccountReads::view))
                .filter(account -> account.status() == AccountStatus.ACTIVE)
                .map(AccountView::statement);
    }

    private static AccountView view(ResultSet row) throws SQLException {
        return new AccountView(
                Columns.id(row, "id"),
                row.getString("handle"),
                row.getString("display_name"),
                row.getString("email"),
                Columns.instantOrNull(row, "email_verified_at"),
                row.getString("locale"),
                row.getString("time_zone"),
                row.getString("avatar"),
                AccountStatus.valueOf(row.getString("status")),
                Columns.instant(row, "created_at"),
                Columns.instant(row, "updated_at"),
                WalletView.read(row),
                row.getString("notification_address"),
                row.getString("statement"),
                row.getLong("version"));
    }

    /** Reads a row of {@code account}. */
    public static PublicAccountView publicView(ResultSet row) throws SQLException {
        return new PublicAccountView(
                Columns.id(row, "id"),
                row.getString("handle"),
                row.getString("display_name"),
                row.getString("avatar"),
                AccountStatus.valueOf(row.getString("status")),
                Columns.instant(row, "created_at"),
                WalletView.read(row));
    }
}
