package com.rechain.dao.user.identity.session;

import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.security.session.EndedSessions;
import com.rechain.dao.platform.storage.sql.AfterCommit;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.extension.AccountMergeStep;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.account.lookup.WalletView;
import com.rechain.dao.user.identity.link.MailLinks;
import com.rechain.dao.user.identity.session.RefreshDecision.Rotate;
import com.rechain.dao.user.identity.session.RefreshDecision.RotateAgain;
import com.rechain.dao.user.identity.session.RefreshDecision.SessionEnded;
import com.rechain.dao.user.identity.session.RefreshDecision.Stolen;
import com.rechain.dao.user.identity.session.RefreshDecision.TokenState;
import com.rechain.dao.user.identity.session.RefreshOutcome.Refreshed;
import com.rechain.dao.user.identity.session.RefreshOutcome.Refused;
import com.rechain.dao.user.identity.session.ended.RecentlyEndedSessions;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Starts, refreshes, lists and ends sessions. All of their state is in the database. */
@ApplicationScoped
public class SessionService implements AccountClosingStep, AccountMergeStep {

    // Limits sessions of smart-contract wallets, so that a former owner is signed out.
    private static final Duration CONTRACT_WALLET_LIFETIME = Duration.ofDays(1);

    private final SessionRepository sessions;
    private final AccountService accounts;
    private final RecentlyEndedSessions recentlyEnded;
    private final EndedSessions ended;
    private final MailLinks links;
    private final SessionConfig config;
    private final SecurityLog log;
    private final Clock clock;

    SessionService(
            SessionRepository sessions,
            AccountService accounts,
            RecentlyEndedSessions recentlyEnded,
            EndedSessions ended,
            MailLinks links,
            SessionConfig config,
            SecurityLog log,
            Clock clock) {
        this.sessions = sessions;
        this.accounts = accounts;
        this.recentlyEnded = recentlyEnded;
        this.ended = ended;
        this.links = links;
        this.config = config;
        this.log = log;
        this.clock = clock;
    }

    /** Starts a session on {@code client}. Throws for a wallet account. */
    @Transactional
    public OpenedSession start(UUID accountId, Client client) {
        if (WalletView.isWalletId(accountId)) {
            throw new IllegalArgumentException("Only its wallet signs in to " + accountId);
        }
        return open(accountId, client, config.absolute());
    }

    /** Starts a session for a wallet whose signature was just verified. */
    @Transactional
    public OpenedSession startForWallet(UUID accountId, Client client, boolean isContract) {
        boolean isShortened =
                isContract && CONTRACT_WALLET_LIFETIME.compareTo(config.absolute()) < 0;
        return open(accountId, client, isShortened ? CONTRACT_WALLET_LIFETIME : config.absolute());
    }

    private OpenedSession open(UUID accountId, Client client, Duration lifetime) {
        Instant now = clock.instant();
        Session session = Session.start(Ids.next(), accountId, client, now, lifetime, config);
        sessions.persist(session);
        sessions.flush(); // the token's row refers to it
        return issue(session, now);
    }

    /** Exchanges a refresh token for the next one. A token used twice ends the session. */
    @Transactional
    public RefreshOutcome refresh(RefreshSecret secret, Client client) {
        RefreshToken token = sessions.token(secret).orElse(null);
        Session session = token == null ? null : sessions.lock(token.sessionId()).orElse(null);
        if (token == null || session == null) {
            return new Refused();
        }
        sessions.reread(token);
        Instant now = clock.instant();
        return switch (RefreshDecision.of(
                stateOf(token, session, now), client, now, config.grace())) {
            case Rotate() -> rotate(session, client, now);
            case RotateAgain() -> rotate(session, client, now);
            case Stolen() -> revokeAsStolen(session, now);
            case SessionEnded() -> new Refused();
        };
    }

    /** A page of the account's open sessions, newest first. */
    @Transactional
    public Page<SessionView> list(
            UUID accountId, UUID current, int limit, @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        List<SessionView> rows =
                sessions.findOpen(accountId, clock.instant(), before, limit + 1).stream()
                        .map(session -> session.view(current))
                        .toList();
        return Page.of(rows, limit, row -> Cursor.encode(row.id()));
    }

    @Transactional
    public void confirmPassword(UUID accountId, UUID sessionId) {
        Instant now = clock.instant();
        sessions.lock(sessionId)
                .filter(found -> found.accountId().equals(accountId) && found.isOpenAt(now))
                .ifPresent(found -> found.confirmPassword(now));
    }

    /**
     * Whether the user started this session, or re-entered the password in it, after {@code
     * instant}.
     */
    @Transactional
    public boolean isAuthenticatedSince(UUID accountId, UUID sessionId, Instant instant) {
        return sessions.findByIdOptional(sessionId)
                .filter(found -> found.accountId().equals(accountId))
                .filter(found -> found.isAuthenticatedSince(instant))
                .isPresent();
    }

    /** Ends one session; returns false if the account has no open session with this id. */
    @Transactional
    public boolean end(UUID accountId, UUID sessionId, EndReason reason) {
        Instant now = clock.instant();
        Optional<Session> session =
                sessions.lock(sessionId)
                        .filter(found ->
                                found.accountId().equals(accountId) && found.isOpenAt(now));
        session.ifPresent(found -> revoke(found, reason, now));
        return session.isPresent();
    }

    /** Ends the session of a refresh token, if there is one. */
    @Transactional
    public void end(RefreshSecret secret, EndReason reason) {
        sessions.token(secret)
                .flatMap(token -> sessions.lock(token.sessionId()))
                .filter(session -> !session.isRevoked())
                .ifPresent(session -> revoke(session, reason, clock.instant()));
    }

    /**
     * Ends all open sessions of the account except {@code kept}, and the links in mails that give
     * access to it.
     */
    @Transactional
    public void endAll(UUID accountId, @Nullable UUID kept, EndReason reason) {
        Instant now = clock.instant();
        links.revokeSignInAndBallotLinks(accountId);
        sessions.findOpen(accountId, now).stream()
                .map(Session::id)
                .filter(id -> !id.equals(kept))
                .sorted() // every transaction locks in this order, so that two cannot deadlock
                .flatMap(id -> sessions.lock(id).stream())
                .forEach(session -> revoke(session, reason, now));
    }

    @Override
    public void close(UUID accountId) {
        endAll(accountId, null, EndReason.ACCOUNT_CLOSED);
        sessions.eraseClients(accountId);
    }

    /**
     * Moves the refresh tokens to new sessions of {@code to}. The access tokens name the old
     * account, so they end with the old sessions.
     */
    @Override
    public void transfer(UUID from, UUID to) {
        for (Session old : sessions.findOpen(from, clock.instant())) {
            sessions.lock(old.id())
                    .ifPresent(
                            locked -> sessions.replaceWith(locked, locked.copyFor(Ids.next(), to)));
        }
    }

    @Override
    public void suspend(UUID accountId) {
        endAll(accountId, null, EndReason.ACCOUNT_SUSPENDED);
    }

    @Scheduled(every = "1h", delayed = "10m")
    @Transactional
    void purge() {
        sessions.purgeEndedBefore(clock.instant().minus(config.keptAfterEnd()));
    }

    private static TokenState stateOf(RefreshToken token, Session session, Instant now) {
        return new TokenState(
                token.rotatedAt(), session.isOpenAt(now), session.isRevoked(), session.client());
    }

    private RefreshOutcome rotate(Session session, Client client, Instant now) {
        AccountView account = accounts.findActive(session.accountId()).orElse(null);
        if (account == null) {
            return new Refused();
        }
        // Rotate all tokens: one whose response was lost must not stay valid beside the new one.
        sessions.rotateAll(session, now);
        session.rotate(client, now, config);
        return new Refreshed(issue(session, now), account);
    }

    private RefreshOutcome revokeAsStolen(Session session, Instant now) {
        log.refreshTokenReused(session.accountId(), session.id());
        revoke(session, EndReason.TOKEN_REUSED, now);
        return new Refused();
    }

    private OpenedSession issue(Session session, Instant now) {
        RefreshSecret secret = RefreshSecret.make();
        sessions.persist(new RefreshToken(secret, session, now));
        return new OpenedSession(
                session.id(), session.accountId(), secret, session.idleExpiresAt());
    }

    private void revoke(Session session, EndReason reason, Instant now) {
        session.revoke(reason, now);
        // This process refuses its access tokens at once. Other processes poll for them.
        AfterCommit.run(() -> ended.add(List.of(session.id()), recentlyEnded.retention()));
        log.sessionEnded(session.accountId(), session.id(), reason.name());
    }
}
