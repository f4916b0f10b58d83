package com.rechain.dao.user.identity.recovery;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.link.LinkKind;
import com.rechain.dao.user.identity.link.MailLink;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkAction;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkField;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Refused;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Spent;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.mail.Mails;
import com.rechain.dao.user.identity.notice.LinkPagePlaceholders;
import com.rechain.dao.user.identity.oidc.identity.LinkedIdentities;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.password.PasswordHasher;
import com.rechain.dao.user.identity.password.policy.PasswordFlaw;
import com.rechain.dao.user.identity.password.policy.PasswordPolicy;
import com.rechain.dao.user.identity.programtoken.ProgramTokens;
import com.rechain.dao.user.identity.session.EndReason;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sets a new password when a reset link is used. Ends all sessions, revokes all program tokens, and
 * removes identities that an attacker with the old password may have linked.
 */
@ApplicationScoped
public class ResetPasswordAction implements LinkAction {
    private final AccountService accounts;
    private final CredentialService credentials;
    private final LinkedIdentities identities;
    private final PasswordPolicy policy;
    private final PasswordHasher hasher;
    private final SessionService sessions;
    private final ProgramTokens programTokens;
    private final LoginThrottle throttle;
    private final MailLinks links;
    private final Mails mails;
    private final LinkPagePlaceholders words;
    private final SecurityLog log;

    ResetPasswordAction(
            AccountService accounts,
            CredentialService credentials,
            LinkedIdentities identities,
            PasswordPolicy policy,
            PasswordHasher hasher,
            SessionService sessions,
            ProgramTokens programTokens,
            LoginThrottle throttle,
            MailLinks links,
            Mails mails,
            LinkPagePlaceholders words,
            SecurityLog log) {
        this.accounts = accounts;
        this.credentials = credentials;
        this.identities = identities;
        this.policy = policy;
        this.hasher = hasher;
        this.sessions = sessions;
        this.programTokens = programTokens;
        this.throttle = throttle;
        this.links = links;
        this.mails = mails;
        this.words = words;
        this.log = log;
    }

    @Override
    public LinkKind kind() {
        return LinkKind.RESET_PASSWORD;
    }

    @Override
    public List<LinkField> fields(MailLink link) {
        return List.of(LinkField.PASSWORD);
    }

    @Override
    public Map<String, String> words(MailLink link) {
        return words.of(link);
    }

    @Override
    public LinkOutcome perform(MailLink link, LinkAnswers answers, Client client) {
        Optional<AccountView> account =
                Optional.ofNullable(link.accountId()).flatMap(accounts::findActive);
        String password = answers.password();
        if (account.isEmpty()) {
            return new Spent();
        }
        if (password == null) {
            return new Refused(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("Choose a new password.")
                            .because("password", "required", "must not be null"));
        }
        Optional<PasswordFlaw> flaw = policy.flawOf(password, account.get().ownNames());
        if (flaw.isPresent()) {
            return new Refused(flaw.get().problem("password"));
        }
        // Hash before the transaction, so that no connection is held while waiting for the pool.
        PasswordHash hash = hasher.hash(password);
        if (!QuarkusTransaction.requiringNew().call(() -> reset(link, account.get(), hash))) {
            return new Spent();
        }
        log.passwordReset(account.get().id());
        // Clear the throttle, so that the user can sign in with the new password at once.
        EmailAddress.parse(account.get().email())
                .ifPresent(who -> throttle.clearFailures(who, client));
        return new Done();
    }

    private boolean reset(MailLink link, AccountView account, PasswordHash hash) {
        // An account that is being closed must not get a password.
        if (!accounts.lockIfActive(account.id()) || !links.use(link)) {
            return false;
        }
        credentials.set(account.id(), hash);
        identities.removeAdded(account.id());
        sessions.endAll(account.id(), null, EndReason.PASSWORD_CHANGED);
        programTokens.revokeAll(account.id());
        links.revoke(account.id(), Set.of(LinkKind.RESET_PASSWORD, LinkKind.CHANGE_ADDRESS));
        mails.requestNotice(MailNotice.PASSWORD_CHANGED, account, account.email(), Map.of());
        return true;
    }
}
