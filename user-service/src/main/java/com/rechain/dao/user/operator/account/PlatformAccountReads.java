package com.rechain.dao.user.operator.account;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.user.identity.account.lookup.AccountStatus;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.operator.account.PlatformAccountView.Suspension;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads accounts as operators see them. */
@ApplicationScoped
class PlatformAccountReads {
    private static final String SELECT =
            """
            SELECT a.id, a.handle, a.display_name, a.avatar, a.email_verified_at, a.status, a.created_at,
                (SELECT COUNT(*) FROM membership m WHERE m.account_id = a.id AND m.state = 'ACTIVE') AS spaces,
                s.reason, s.suspended_by, s.suspended_at, a.wallet_chain_id, a.wallet_address
            FROM account a LEFT JOIN account_suspension s ON s.account_id = a.id\
            """;

    private final ReplicaReads reads;

    PlatformAccountReads(ReplicaReads reads) {
        this.reads = reads;
    }

    /** Reads the account's latest committed state. */
    Optional<PlatformAccountView> find(UUID id) {
        return reads.read(
                        ReplicaReads.NEWEST,
                        c ->
                                Sql.of(SELECT)
                                        .where("a.id = ?", id)
                                        .first(c, PlatformAccountReads::view))
                .value();
    }

    /** A page of the accounts that {@code filter} describes, newest first. */
    Page<PlatformAccountView> list(AccountFilter filter, int limit, @Nullable String cursor) {
        Sql select = Sql.of(SELECT);
        if (cursor != null) {
            UUID last = Cursor.before(cursor);
            Instant created = find(last).map(PlatformAccountView::createdAt).orElse(Instant.EPOCH);
            select.where(
                    "a.created_at <= ? AND (a.created_at < ? OR a.id < ?)", created, created, last);
        }
        if (filter.id() != null) {
            select.where("a.id = ?", filter.id());
        }
        if (filter.handle() != null) {
            // An invalid handle becomes "", which matches no account.
            select.where(
                    "a.handle = ?", Handle.parse(filter.handle()).map(Handle::text).orElse(""));
        }
        if (filter.email() != null) {
            List<String> keys = emailKeys(filter.email());
            select.where("a.email_key IN ").inList(keys);
        }
        if (filter.wallet() != null) {
            select.where("a.wallet_address = ?", walletKey(filter.wallet()));
        }
        if (filter.status() != null) {
            select.where("a.status = ?", filter.status());
        }
        // Sort by creation time, because wallet ids are hashes and not time-ordered.
        select.add(" ORDER BY a.created_at DESC, a.id DESC LIMIT ?", limit + 1);
        List<PlatformAccountView> rows =
                reads.read(c -> select.list(c, PlatformAccountReads::view));
        return Page.of(rows, limit, last -> Cursor.encode(last.id()));
    }

    private static String walletKey(String text) {
        return Address.parse(text.toLowerCase(Locale.ROOT))
                        instanceof Parsed.Accepted<Address>(Address address)
                ? address.hex()
                : "";
    }

    private static List<String> emailKeys(String text) {
        return EmailAddress.parse(text).map(EmailAddress::allKeys).orElse(List.of(""));
    }

    private static PlatformAccountView view(ResultSet row) throws SQLException {
        String reason = row.getString("reason");
        return new PlatformAccountView(
                Columns.id(row, "id"),
                row.getString("handle"),
                row.getString("display_name"),
                row.getString("avatar"),
                Columns.instantOrNull(row, "email_verified_at") != null,
                AccountStatus.valueOf(row.getString("status")),
                Columns.instant(row, "created_at"),
                row.getInt("spaces"),
                reason == null
                        ? null
                        : new Suspension(
                                reason,
                                Columns.idOrNull(row, "suspended_by"),
                                Columns.instant(row, "suspended_at")),
                WalletView.read(row));
    }
}
