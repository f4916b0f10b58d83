package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.LinkOutcome;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Done;
import com.rechain.dao.user.identity.link.action.LinkOutcome.Refused;
import com.rechain.dao.user.identity.login.LoginOutcome;
import com.rechain.dao.user.identity.login.LoginService;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.session.EndReason;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.Handle;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.members.invitation.answer.InviteeSignUpForm.SignUpValidation;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;

/**
 * Lets people join on the page of a shareable ("open") invitation link. The page has no session:
 * they enter their password or create an account.
 */
@ApplicationScoped
public class OpenLinkJoining {
    private final InvitationAnswers answering;
    private final InviteeRegistration newcomers;
    private final AccountService accounts;
    private final LoginService logins;
    private final SessionService sessions;
    private final SecurityLog log;

    OpenLinkJoining(
            InvitationAnswers answering,
            InviteeRegistration newcomers,
            AccountService accounts,
            LoginService logins,
            SessionService sessions,
            SecurityLog log) {
        this.answering = answering;
        this.newcomers = newcomers;
        this.accounts = accounts;
        this.logins = logins;
        this.sessions = sessions;
        this.log = log;
    }

    /**
     * Joins with an existing account.
     *
     * @param name its handle or email address
     */
    public LinkOutcome signIn(String token, String name, String password, Client client) {
        return switch (login(name, password, client)) {
            case LoginOutcome.SignedIn(OpenedSession session, AccountView account) -> {
                // The page keeps no session.
                sessions.end(account.id(), session.id(), EndReason.SIGNED_OUT);
                yield join(token, account.id());
            }
            // The page cannot ask for a second factor, and the password alone is not enough.
            case LoginOutcome.SecondFactorNeeded(Problem problem) -> new Refused(problem);
            case LoginOutcome.WrongCredentials _ -> wrongCredentials();
            case LoginOutcome.Suspended _ ->
                    new Refused(
                            UserProblem.ACCOUNT_SUSPENDED.with(
                                    "Write to the operators of this platform."));
            case LoginOutcome.Throttled _ ->
                    new Refused(
                            PlatformProblem.TOO_MANY_REQUESTS.with(
                                    "There were too many wrong passwords. Wait before you try again."));
        };
    }

    /** Creates an account and joins with it, in one transaction. */
    public LinkOutcome register(String token, String email, LinkAnswers answers) {
        Optional<EmailAddress> address = EmailAddress.parse(email.strip());
        if (address.isEmpty()) {
            return new Refused(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("This is not an e-mail address.")
                            .because("email", "email", "is not an e-mail address"));
        }
        return switch (InviteeSignUpForm.read(answers, address.get(), true)) {
            case SignUpValidation.InvalidForm(Problem problem) -> new Refused(problem);
            case SignUpValidation.ValidForm(InviteeSignUpForm newcomer) ->
                    newcomers
                            .passwordProblem(newcomer)
                            .<LinkOutcome>map(Refused::new)
                            .orElseGet(() -> register(token, newcomer));
        };
    }

    private LinkOutcome register(String token, InviteeSignUpForm newcomer) {
        PasswordHash hash = newcomers.hash(newcomer);
        try {
            UUID registered =
                    QuarkusTransaction.requiringNew()
                            .call(() -> {
                                UUID account = newcomers.registerUnconfirmed(newcomer, hash);
                                if (join(token, account) instanceof Refused(Problem problem)) {
                                    throw new AnswerRefusedException(problem);
                                }
                                return account;
                            });
            log.registered(registered);
            return new Done();
        } catch (AnswerRefusedException refused) {
            return new Refused(refused.problem());
        }
    }

    private LoginOutcome login(String name, String password, Client client) {
        Optional<Handle> handle = Handle.parse(name.strip());
        // Login attempts are throttled by email address, even if a handle was typed.
        Optional<EmailAddress> address =
                handle.isPresent()
                        ? accounts.addressOf(handle.get())
                        : EmailAddress.parse(name.strip());
        if (address.isPresent()) {
            return logins.login(address.get(), password, client);
        }
        return handle.map(known -> logins.login(known, password, client))
                .orElseGet(LoginOutcome.WrongCredentials::new);
    }

    private LinkOutcome join(String token, UUID account) {
        return switch (answering.join(token, account)) {
            case AnswerOutcome.Joined _, AnswerOutcome.AlreadyMember _ -> new Done();
            case AnswerOutcome.Banned _ -> new Refused(AnswerResponses.banned());
            case AnswerOutcome.NeedsOwnInvitation _ -> new Refused(AnswerResponses.removed());
            case AnswerOutcome.Closed _,
                    AnswerOutcome.Declined _,
                    AnswerOutcome.UnknownInvitation _ ->
                    new Refused(AnswerResponses.closed());
        };
    }

    private static LinkOutcome wrongCredentials() {
        return new Refused(
                UserProblem.INVALID_CREDENTIALS.with(
                        "Check the handle or e-mail address, and the password."));
    }
}
