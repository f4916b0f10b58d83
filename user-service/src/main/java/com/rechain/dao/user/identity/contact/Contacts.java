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
 * Reads contact details. It uses the primary, because an email address that was just given up may
 * already belong to another person.
 */
@ApplicationScoped
public class Contacts {
    private static final String SELECT_ACTIVE =
            "SELECT id, IF(email_verified_at IS NULL, COALESCE(shared_address, notification_address), email) AS address, locale, time_zone, display_name, handle, shared_address, wallet_address"
                    + " FROM account WHERE status = 'ACTIVE' AND id IN ";

    private final Primary primary;

    Contacts(Primary primary) {
        this.primary = primary;
    }

    /** The contacts of the active accounts among {@code ids}. */
    public List<ContactView> findActive(List<UUID> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        Sql select = Sql.of(SELECT_ACTIVE + Sql.marks(ids.size()));
        ids.forEach(select::with);
        return select.list(primary, Contacts::read);
    }

    /**
     * The confirmed or shared email address of an active account, for links that act on its behalf.
     * Empty for a wallet account.
     */
    public Optional<String> address(UUID accountId) {
        return WalletView.isWalletId(accountId)
                ? Optional.empty()
                : findActive(List.of(accountId)).stream().findFirst().map(ContactView::address);
    }

    /** The language that an account has chosen, as a BCP 47 tag. */
    public Optional<String> locale(UUID accountId) {
        return Sql.of("SELECT locale FROM account WHERE id = ?", accountId)
                .first(primary, row -> Optional.ofNullable(row.getString("locale")))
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
