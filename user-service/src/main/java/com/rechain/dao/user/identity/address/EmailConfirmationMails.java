package com.rechain.dao.user.identity.address;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.EmailOwnership;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.address.ResendConfirmationOutcome.NothingToConfirm;
import com.rechain.dao.user.identity.address.ResendConfirmationOutcome.Requested;
import com.rechain.dao.user.identity.address.ResendConfirmationOutcome.Throttled;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.login.throttle.MailThrottle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Sends the mail that asks a user to confirm their email address. */
@ApplicationScoped
public class EmailConfirmationMails {
    private static final Duration VALID_FOR = Duration.ofDays(7);

    private final AccountService accounts;
    private final MailLinks links;
    private final MailThrottle throttle;

    EmailConfirmationMails(AccountService accounts, MailLinks links, MailThrottle throttle) {
        this.accounts = accounts;
        this.links = links;
        this.throttle = throttle;
    }

    /** Requests the mail for a new account, in the current transaction. */
    @Transactional(TxType.MANDATORY)
    public void request(AccountView account) {
        links.create(LinkKind.CONFIRM_ADDRESS, account, account.email(), VALID_FOR);
    }

    /**
     * Requests the mail for a new account whose email address another account holds, in the current
     * transaction. Sends nothing if the address is rate-limited; the user can request it again
     * later.
     */
    @Transactional(TxType.MANDATORY)
    public void requestForClaimant(AccountView account, EmailAddress address) {
        if (throttle.countMail(address).isEmpty()) {
            request(account);
        }
    }

    /** Requests another mail. Links of earlier mails stop working. */
    public ResendConfirmationOutcome requestAgain(UUID accountId, Client client) {
        Optional<AccountView> account =
                accounts.findActive(accountId)
                        .filter(found -> found.emailVerifiedAt() == null)
                        .filter(found -> EmailOwnership.isMailbox(found.email()));
        Optional<EmailAddress> address =
                account.flatMap(found -> EmailAddress.parse(found.email()));
        if (account.isEmpty() || address.isEmpty()) {
            return new NothingToConfirm();
        }
        Optional<Duration> delay = throttle.countMail(address.get(), client);
        if (delay.isPresent()) {
            return new Throttled(delay.get());
        }
        QuarkusTransaction.requiringNew()
                .run(() -> {
                    links.revoke(accountId, Set.of(LinkKind.CONFIRM_ADDRESS));
                    request(account.get());
                });
        return new Requested();
    }
}
