package com.rechain.dao.user.identity.contact;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads how people can be reached. It reads the primary: an address that was given up a moment ago
 * may belong to another person now.
 */
@ApplicationScoped
public class Contacts {
    private static final String ACTIVE =
            "SELECT id, IF(email_verified_at IS NULL, COALESCE(shared_address, notification_address), email) AS address, locale, time_zone, display_name, handle, shared_address, wallet_address"
                    + " FROM account WHERE status = 'ACTIVE' AND id IN ";

    private final Primary primary;

    Contacts(Primary primary) {
        this.primary = primary;
    }

    /** The contacts of the active accounts among {@code ids}. */
    public List<ContactView> of(List<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        Sql select = Sql.of(ACTIVE + Sql.marks(ids.size()));
        ids.forEach(select::with);
        return primary.call(c -> select.list(c, Contacts::read));
    }

    /**
     * The address that an active account has confirmed, or shares, for a link that acts in its
     * name. A wallet's account has none.
     */
    public Optional<String> address(UUID accountId) {
        return WalletView.isWalletId(accountId)
                ? Optional.empty()
                : of(List.of(accountId)).stream().findFirst().map(ContactView::address);
    }

    /** The language that an account has chosen, as a BCP 47 tag. */
    public Optional<String> locale(UUID accountId) {
        return primary.call(c ->
                        Sql.of("SELECT locale FROM account WHERE id = ?")
                                .with(accountId)
                                .first(c, row -> Optional.ofNullable(row.getString("locale"))))
                .flatMap(locale -> locale);
    }

    private static ContactView read(ResultSet row) throws SQLException {
        return new ContactView(
                Columns.id(row, "id"),
                row.getString("address"),
                row.getString("locale"),
                row.getString("time_zone"),
                row.getString("display_name"),
                row.getString("handle"),
                row.getString("shared_address") != null,
                row.getString("wallet_address"));
    }
}
