package com.rechain.dao.user.identity.login.mail;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.link.action.LinkActions;
import com.rechain.dao.user.identity.link.action.LinkActions.OpenLink;
import com.rechain.dao.user.identity.link.action.LinkAnswers;
import com.rechain.dao.user.identity.link.action.SignInAction;
import com.rechain.dao.user.identity.link.action.SignInAction.Proof;
import com.rechain.dao.user.identity.login.SecondFactorChallenges;
import com.rechain.dao.user.identity.login.SignIns;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle;
import com.rechain.dao.user.identity.login.throttle.LoginThrottle.Attempt;
import com.rechain.dao.user.identity.session.SignInOutcome;
import com.rechain.dao.user.identity.session.SignInOutcome.Refused;
import com.rechain.dao.user.identity.session.SignInOutcome.SignedIn;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** Signs people in by a mailed link or code. Wrong codes count towards the sign-in throttle. */
@ApplicationScoped
class MailSignIns {
    // The id to look up if there is no such account, so that the work is the same.
    private static final UUID NO_ACCOUNT = new UUID(0, 0);
    private static final LinkAnswers NO_ANSWERS = new LinkAnswers(null, null, null, null);

    private final LinkActions actions;
    private final SignInLinkAction signInLinks;
    private final MailLinks links;
    private final AccountService accounts;
    private final SecondFactorChallenges secondStep;
    private final SignIns signIns;
    private final LoginThrottle throttle;
    private final SecurityLog log;
    private final MeterRegistry metrics;

    MailSignIns(
            LinkActions actions,
            SignInLinkAction signInLinks,
            MailLinks links,
            AccountService accounts,
            SecondFactorChallenges secondStep,
            SignIns signIns,
            LoginThrottle throttle,
            SecurityLog log,
            MeterRegistry metrics) {
        this.actions = actions;
        this.signInLinks = signInLinks;
        this.links = links;
        this.accounts = accounts;
        this.secondStep = secondStep;
        this.signIns = signIns;
        this.throttle = throttle;
        this.log = log;
        this.metrics = metrics;
    }

    SignInOutcome byLink(String token, LinkAnswers answers, Client client) {
        OpenLink open = actions.open(token).orElse(null);
        if (open == null) {
            return new Refused(actions.closedProblem(token));
        }
        if (!(open.action() instanceof SignInAction action)
                || action.signInFields(open.link()).isEmpty()) {
            return new Refused(
                    UserProblem.FULL_SIGN_IN_REQUIRED.with(
                            "This link signs no one in. Sign in another way."));
        }
        return switch (action.prove(open.link(), answers, id -> complete(id, client))) {
            case Proof.Used(var outcome) ->
                    outcome.orElseGet(() -> new Refused(actions.closedProblem(token)));
            case Proof.Refused(Problem problem) -> new Refused(problem);
            case Proof.Spent() -> new Refused(actions.closedProblem(token));
        };
    }

    SignInOutcome byCode(EmailAddress email, String code, Client client) {
        Attempt attempt = throttle.attemptCode(email, client);
        Optional<Duration> delay = attempt.delay();
        if (delay.isPresent()) {
            log.signInThrottled(email, client.address());
            count("throttled");
            return new Refused(
                    PlatformProblem.TOO_MANY_REQUESTS
                            .with(
                                    "There were too many wrong codes or passwords. Wait, or open the link in the mail.")
                            .retryAfter(delay.get()));
        }
        UUID id = accounts.findByConfirmedEmail(email).map(AccountView::id).orElse(NO_ACCOUNT);
        Proof<Optional<SignInOutcome>> proof =
                links.openByCode(id, code)
                        .map(link -> signInLinks.prove(link, NO_ANSWERS, _ -> complete(id, client)))
                        .orElseGet(Proof.Spent::new);
        if (!(proof instanceof Proof.Used(var outcome))) {
            log.signInFailed(email, "wrong-code", client.address());
            count("wrong-credentials");
            return wrongCode();
        }
        throttle.recordSuccess(attempt);
        return outcome.orElseGet(MailSignIns::wrongCode);
    }

    /** Starts a session or asks for a second factor; empty if the account is not active. */
    private Optional<SignInOutcome> complete(UUID accountId, Client client) {
        return accounts.findActive(accountId)
                .flatMap(account -> {
                    Optional<Problem> challenge = secondStep.challengeFor(account);
                    if (challenge.isPresent()) {
                        log.secondFactorAsked(accountId, client.address());
                        count("second-factor");
                        return challenge.map(Refused::new);
                    }
                    return signIns.complete(accountId, client, () -> true)
                            .map(session -> new SignedIn(session, account));
                });
    }

    private void count(String outcome) {
        metrics.counter("dao.logins", "outcome", outcome).increment();
    }

    private static SignInOutcome wrongCode() {
        return new Refused(
                UserProblem.INVALID_CODE.with(
                        "Enter the code from the newest mail, or ask for another one."));
    }
}
