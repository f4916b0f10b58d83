package com.rechain.dao.user.identity.address;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.WalletAccounts;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.mail.Mails;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Manages the optional email address of a wallet account. It only receives notifications: the
 * account does not own it, so no sign-in, invitation or setting finds the account by it.
 */
@ApplicationScoped
class WalletNotificationEmails {
    private static final Duration VALID_FOR = Duration.ofDays(1);

    private final AccountService accounts;
    private final WalletAccounts wallets;
    private final MailLinks links;
    private final Mails mails;
    private final SecurityLog log;

    WalletNotificationEmails(
            AccountService accounts,
            WalletAccounts wallets,
            MailLinks links,
            Mails mails,
            SecurityLog log) {
        this.accounts = accounts;
        this.wallets = wallets;
        this.links = links;
        this.mails = mails;
        this.log = log;
    }

    /** Mails a link to {@code wanted}. The current address stays until the link is used. */
    @Transactional
    void request(UUID id, EmailAddress wanted) {
        lock(id).ifPresent(account -> {
            links.revoke(id, Set.of(LinkKind.CONFIRM_ADDRESS));
            links.create(LinkKind.CONFIRM_ADDRESS, account, wanted.text(), VALID_FOR);
        });
    }

    @Transactional
    LinkOutcome confirm(UUID id, MailLink link) {
        AccountView account = lock(id).orElse(null);
        if (account == null || !links.use(link)) {
            return new LinkOutcome.Spent();
        }
        change(account, link.address());
        return new LinkOutcome.Done();
    }

    /** Removes the email address, and revokes any pending confirmation link. */
    @Transactional
    void remove(UUID id) {
        lock(id).ifPresent(account -> {
            links.revoke(id, Set.of(LinkKind.CONFIRM_ADDRESS));
            change(account, null);
        });
    }

    private void change(AccountView account, @Nullable String address) {
        if (!Objects.equals(account.notificationEmail(), address)) {
            wallets.setNotificationAddress(account.id(), address);
            account.noticeAddress()
                    .ifPresent(old ->
                            mails.requestNotice(
                                    MailNotice.ADDRESS_CHANGED, account, old, Map.of()));
            log.addressChanged(account.id());
        }
    }

    private Optional<AccountView> lock(UUID id) {
        return accounts.lockExclusivelyIfActive(id) ? accounts.find(id) : Optional.empty();
    }
}
