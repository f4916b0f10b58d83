package com.rechain.dao.user.identity.login.mail;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.InvitationResender;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkField;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.SignInAction;
import com.rechain.dao.user.identity.login.throttle.LoginConfig;
import com.rechain.dao.user.identity.notice.LinkPagePlaceholders;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/** Mails sign-in links, and redeems them. */
@ApplicationScoped
class SignInLinkAction implements SignInAction {
    private static final Duration VALID_FOR = Duration.ofMinutes(15);

    private final AccountService accounts;
    private final MailLinks links;
    private final LinkPagePlaceholders words;
    private final LoginConfig config;
    private final InvitationResender invitations;

    SignInLinkAction(
            AccountService accounts,
            MailLinks links,
            LinkPagePlaceholders words,
            LoginConfig config,
            InvitationResender invitations) {
        this.accounts = accounts;
        this.links = links;
        this.words = words;
        this.config = config;
        this.invitations = invitations;
    }

    /**
     * Mails a link if an account has confirmed the email address. Otherwise does the same work, so
     * that the response time does not reveal whether the account exists.
     */
    @Transactional
    void send(EmailAddress email) {
        invitations.resendTo(email);
        AccountView account = accounts.findByConfirmedEmail(email).orElse(null);
        if (account == null) {
            links.createRevoked(LinkKind.SIGN_IN, email.text(), VALID_FOR);
        } else {
            links.create(LinkKind.SIGN_IN, account, account.email(), VALID_FOR);
        }
    }

    @Override
    public LinkKind kind() {
        return LinkKind.SIGN_IN;
    }

    @Override
    public Map<String, String> words(MailLink link) {
        return words.of(link);
    }

    @Override
    public Optional<List<LinkField>> signInFields(MailLink link) {
        return config.byMail() ? Optional.of(List.of()) : Optional.empty();
    }

    @Override
    public LinkOutcome perform(MailLink link, LinkAnswers answers, Client client) {
        return new LinkOutcome.Refused(
                PlatformProblem.MALFORMED_REQUEST.with(
                        "This link signs in. Send its token to POST /api/v1/auth/login/link."));
    }

    @Override
    @Transactional
    public <T> Proof<T> prove(MailLink link, LinkAnswers answers, Function<UUID, T> signIn) {
        UUID id = Objects.requireNonNull(link.accountId());
        boolean accountHasAddress =
                accounts.lockExclusivelyIfActive(id)
                        && accounts.find(id)
                                .filter(account -> account.email().equals(link.address()))
                                .isPresent();
        if (!accountHasAddress || !links.use(link)) {
            return new Proof.Spent<>();
        }
        // Revoke the other sign-in links, in case the user requested several mails.
        links.revoke(id, Set.of(LinkKind.SIGN_IN));
        return new Proof.Used<>(signIn.apply(id));
    }
}
