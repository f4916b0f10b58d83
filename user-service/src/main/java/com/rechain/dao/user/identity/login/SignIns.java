package com.rechain.dao.user.identity.login;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.session.OpenedSession;
import com.rechain.dao.user.identity.session.SessionService;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import com.rechain.dao.user.shared.web.UserProblem;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Completes sign-ins: starts a session for an authenticated user. */
@ApplicationScoped
public class SignIns {
    private final AccountService accounts;
    private final SessionService sessions;
    private final SecurityLog log;
    private final MeterRegistry metrics;

    SignIns(
            AccountService accounts,
            SessionService sessions,
            SecurityLog log,
            MeterRegistry metrics) {
        this.accounts = accounts;
        this.sessions = sessions;
        this.log = log;
        this.metrics = metrics;
    }

    /** The problem for a suspended account. Return it only after authentication. */
    public static Problem suspended(@Nullable String reason) {
        String advice = "Write to the operators of this platform.";
        return reason == null
                ? UserProblem.ACCOUNT_SUSPENDED.with(advice)
                : UserProblem.ACCOUNT_SUSPENDED
                        .with("Reason: %s %s".formatted(reason, advice))
                        .and("reason", reason);
    }

    /** Starts a session, unless the account was closed or suspended meanwhile. */
    Optional<OpenedSession> complete(UUID accountId, Client client) {
        return complete(accountId, client, () -> true);
    }

    /**
     * Starts a session, unless the account was closed or suspended meanwhile. Joins the current
     * transaction, if there is one.
     *
     * @param useProof consumes the user's one-time proof, and returns false if it was already used.
     *     It runs in the transaction that starts the session, so that one proof starts one session
     */
    public Optional<OpenedSession> complete(
            UUID accountId, Client client, BooleanSupplier useProof) {
        Optional<OpenedSession> session =
                QuarkusTransaction.joiningExisting()
                        .call(() ->
                                accounts.lockIfActive(accountId) && useProof.getAsBoolean()
                                        ? Optional.of(sessions.start(accountId, client))
                                        : Optional.empty());
        session.ifPresent(opened -> {
            log.signedIn(accountId, opened.id(), client.address());
            metrics.counter("dao.logins", "outcome", "ok").increment();
        });
        return session;
    }
}
