package com.rechain.dao.user.spaces.personal.personaldata;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Erases a closed account's email address from the invitations and links sent to it, and revokes
 * them. An unconfirmed address may belong to another person, so its invitations stay.
 */
@ApplicationScoped
class AddressErasure implements AccountClosingStep {
    private static final String INVITATIONS = "SELECT id FROM invitation WHERE mailbox = ?";
    private static final String REVOKE =
            """
            UPDATE invitation SET state = 'REVOKED', answered_at = ?
            WHERE mailbox = ? AND state = 'PENDING'\
            """;
    private static final String ERASE_IN_INVITATIONS =
            "UPDATE invitation SET address = '', mailbox = '', invitee_name = NULL WHERE mailbox = ?";
    private static final String ERASE_IN_LINKS =
            "UPDATE mail_link SET address = '', revoked_at = COALESCE(revoked_at, ?) WHERE ";

    private final AccountService accounts;
    private final Primary primary;
    private final Clock clock;
    private final MemberDetailsStore details;

    AddressErasure(
            AccountService accounts, Primary primary, Clock clock, MemberDetailsStore details) {
        this.details = details;
        this.accounts = accounts;
        this.primary = primary;
        this.clock = clock;
    }

    @Override
    public void close(UUID accountId) {
        accounts.find(accountId)
                .filter(account -> account.emailVerifiedAt() != null)
                .map(AccountView::email)
                .flatMap(EmailAddress::parse)
                .ifPresent(address -> primary.call(connection -> erase(connection, address)));
    }

    private int erase(Connection connection, EmailAddress address) throws SQLException {
        Instant now = clock.instant();
        String mailbox = address.mailbox();
        List<UUID> invitations = Sql.of(INVITATIONS, mailbox).ids(connection);
        for (UUID invitation : invitations) {
            Sql.of(ERASE_IN_LINKS, now).add("subject_id = ?", invitation).update(connection);
        }
        details.deleteInAllSpaces(invitations);
        Sql.of(REVOKE, now, mailbox).update(connection);
        Sql.of(ERASE_IN_INVITATIONS, mailbox).update(connection);
        // Erase links requested before an account had the address. Links of other accounts stay,
        // because one of them may be needed to recover a stolen account.
        return Sql.of(ERASE_IN_LINKS, now)
                .add("account_id IS NULL AND address IN (?, ?)", address.text(), address.key())
                .update(connection);
    }
}
