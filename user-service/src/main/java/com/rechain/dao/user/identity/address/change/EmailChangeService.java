package com.rechain.dao.user.identity.address.change;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.Requested;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.TooManyMails;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.TooManyPasswords;
import com.rechain.dao.user.identity.address.change.EmailChangeOutcome.WrongPassword;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.login.password.PasswordConfirmation;
import com.rechain.dao.user.identity.login.password.PasswordVerdict.Right;
import com.rechain.dao.user.identity.login.password.PasswordVerdict.Throttled;
import com.rechain.dao.user.identity.login.password.PasswordVerdict.Wrong;
import com.rechain.dao.user.identity.login.throttle.MailThrottle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Mails a confirmation link to a user's new email address. The old address stays until the link is
 * used.
 */
@ApplicationScoped
public class EmailChangeService {
    private static final Duration VALID_FOR = Duration.ofDays(1);

    private final AccountService accounts;
    private final PasswordConfirmation passwords;
    private final MailLinks links;
    private final MailThrottle throttle;

    EmailChangeService(
            AccountService accounts,
            PasswordConfirmation passwords,
            MailLinks links,
            MailThrottle throttle) {
        this.accounts = accounts;
        this.passwords = passwords;
        this.links = links;
        this.throttle = throttle;
    }

    /** Checks the caller's password, then mails a confirmation link to {@code wanted}. */
    public EmailChangeOutcome request(
            Caller caller, EmailAddress wanted, String password, Client client) {
        Optional<AccountView> account = accounts.findActive(caller.userId());
        if (account.isEmpty()) {
            return new WrongPassword();
        }
        return switch (passwords.check(caller, account.get(), password, client)) {
            case Right _ -> request(account.get(), wanted, client);
            case Wrong() -> new WrongPassword();
            case Throttled(Duration delay) -> new TooManyPasswords(delay);
        };
    }

    private EmailChangeOutcome request(AccountView account, EmailAddress wanted, Client client) {
        Optional<Duration> delay = throttle.countMail(wanted, client);
        if (delay.isPresent()) {
            return new TooManyMails(delay.get());
        }
        QuarkusTransaction.requiringNew()
                .run(() -> {
                    links.revoke(account.id(), Set.of(LinkKind.CHANGE_ADDRESS));
                    links.create(LinkKind.CHANGE_ADDRESS, account, wanted.text(), VALID_FOR);
                });
        return new Requested();
    }
}
