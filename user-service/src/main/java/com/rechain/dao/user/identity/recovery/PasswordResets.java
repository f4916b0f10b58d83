package com.rechain.dao.user.identity.recovery;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.InvitationResender;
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

/** Mails password reset links. */
@ApplicationScoped
public class PasswordResets {
    private static final Duration VALID_FOR = Duration.ofHours(1);

    private final AccountService accounts;
    private final MailLinks links;
    private final MailThrottle throttle;
    private final InvitationResender invitations;

    PasswordResets(
            AccountService accounts,
            MailLinks links,
            MailThrottle throttle,
            InvitationResender invitations) {
        this.accounts = accounts;
        this.links = links;
        this.throttle = throttle;
        this.invitations = invitations;
    }

    /**
     * Mails a link if an account has confirmed the email address. Otherwise does the same work, so
     * that the response time does not reveal whether the account exists. An unconfirmed address
     * gets no link, because it may belong to another person.
     *
     * @return how long the client has to wait; empty if the request was accepted
     */
    public Optional<Duration> request(EmailAddress email, Client client) {
        Optional<Duration> delay = throttle.countMail(email, client);
        if (delay.isEmpty()) {
            Optional<AccountView> account = accounts.findByConfirmedEmail(email);
            QuarkusTransaction.requiringNew()
                    .run(() -> {
                        invitations.resendTo(email);
                        account.ifPresentOrElse(this::request, () -> createDecoyLink(email));
                    });
        }
        return delay;
    }

    /** Mails a reset link to the account's email address, in the current transaction. */
    @Transactional(TxType.MANDATORY)
    public void request(AccountView account) {
        links.create(LinkKind.RESET_PASSWORD, account, account.email(), VALID_FOR);
    }

    private void createDecoyLink(EmailAddress email) {
        links.createRevoked(LinkKind.RESET_PASSWORD, email.text(), VALID_FOR);
    }
}
