package com.rechain.dao.user.identity.personaldata;

import com.rechain.dao.platform.domain.personaldata.PageQuery;
import com.rechain.dao.platform.domain.personaldata.PersonalData;
import com.rechain.dao.platform.domain.personaldata.PersonalDataDocument;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.user.identity.account.lookup.AccountReads;
import com.rechain.dao.user.identity.contact.ContactView;
import com.rechain.dao.user.identity.contact.Contacts;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exports the account and the links that were mailed for it. This section comes first. */
@Priority(1)
@ApplicationScoped
class AccountData implements PersonalData {
    private static final String LINKS =
            """
            SELECT id, kind, address, created_at, expires_at, used_at, revoked_at FROM mail_link
            WHERE account_id = ? AND id > ? ORDER BY id LIMIT 500\
            """;

    private final AccountReads accounts;
    private final Contacts contacts;

    AccountData(AccountReads accounts, Contacts contacts) {
        this.contacts = contacts;
        this.accounts = accounts;
    }

    /** A link in a mail, without its secret. */
    record MailedLink(
            UUID id,
            String kind,
            String address,
            Instant createdAt,
            Instant expiresAt,
            @Nullable Instant usedAt,
            @Nullable Instant revokedAt) {}

    @Override
    public void write(UUID personId, PersonalDataDocument document) throws IOException {
        document.value("account", accounts.findOwn(personId).orElse(null));
        for (ContactView contact : contacts.findActive(List.of(personId))) {
            if (contact.shared()) {
                document.value("sharedAddress", contact.address());
            }
        }
        document.list(
                "mailedLinks", PageQuery.byId(LINKS, personId, MailedLink::id, AccountData::link));
    }

    private static MailedLink link(ResultSet row) throws SQLException {
        return new MailedLink(
                Columns.id(row, "id"),
                row.getString("kind"),
                row.getString("address"),
                Columns.instant(row, "created_at"),
                Columns.instant(row, "expires_at"),
                Columns.instantOrNull(row, "used_at"),
                Columns.instantOrNull(row, "revoked_at"));
    }
}
