package com.rechain.dao.user.identity.programtoken;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.login.password.PasswordConfirmation;
import com.rechain.dao.user.identity.login.password.PasswordVerdict;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.notice.AccountNotices;
import com.rechain.dao.user.identity.programtoken.CreateTokenOutcome.Created;
import com.rechain.dao.user.identity.programtoken.CreateTokenOutcome.Throttled;
import com.rechain.dao.user.identity.programtoken.CreateTokenOutcome.TooManyTokens;
import com.rechain.dao.user.identity.programtoken.CreateTokenOutcome.WrongPassword;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.rechain.dao.user.shared.web.Client;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates, lists and revokes program tokens: personal API tokens for users' scripts. */
@ApplicationScoped
public class ProgramTokens implements AccountClosingStep {
    // The limit per account. Concurrent requests may exceed it by a few.
    private static final int MAX_TOKENS = 50;

    private final ProgramTokenRows rows;
    private final AccountService accounts;
    private final PasswordConfirmation passwords;
    private final AccountNotices notices;
    private final SecurityLog log;
    private final Clock clock;

    ProgramTokens(
            ProgramTokenRows rows,
            AccountService accounts,
            PasswordConfirmation passwords,
            AccountNotices notices,
            SecurityLog log,
            Clock clock) {
        this.rows = rows;
        this.accounts = accounts;
        this.passwords = passwords;
        this.notices = notices;
        this.log = log;
        this.clock = clock;
    }

    /**
     * Creates a token after checking the caller's password, so that a person at an unattended
     * browser cannot gain access for a year.
     */
    public CreateTokenOutcome create(Caller caller, CreateTokenRequest request, Client client) {
        return switch (passwords.check(caller, request.currentPassword(), client)) {
            case PasswordVerdict.Right _ ->
                    QuarkusTransaction.requiringNew().call(() -> create(caller.userId(), request));
            case PasswordVerdict.Wrong() -> new WrongPassword();
            case PasswordVerdict.Throttled(Duration delay) -> new Throttled(delay);
        };
    }

    private CreateTokenOutcome create(UUID accountId, CreateTokenRequest request) {
        Instant now = clock.instant();
        // An account that is being closed must not get a token.
        if (!accounts.lockIfActive(accountId)) {
            return new WrongPassword();
        }
        if (rows.count(accountId, now) >= MAX_TOKENS) {
            return new TooManyTokens();
        }
        ProgramSecret secret = ProgramSecret.make();
        ProgramTokenView token =
                new ProgramTokenView(
                        Ids.next(),
                        request.name(),
                        request.scope(),
                        now,
                        now.plus(Duration.ofDays(request.expiresInDays())),
                        null);
        rows.insert(accountId, token, secret);
        notices.send(accountId, MailNotice.PROGRAM_TOKEN_CREATED, Map.of());
        log.programTokenCreated(accountId, token.id(), token.scope().name());
        return new Created(new NewProgramTokenView(secret.text(), token));
    }

    /** A page of the account's valid tokens, newest first. */
    public Page<ProgramTokenView> list(UUID accountId, int limit, @Nullable String cursor) {
        UUID before = Cursor.before(cursor);
        List<ProgramTokenView> found = rows.list(accountId, clock.instant(), before, limit + 1);
        return Page.of(found, limit, row -> Cursor.encode(row.id()));
    }

    /** Revokes one token; returns false if the account has no valid token with this id. */
    public boolean revoke(UUID accountId, UUID id) {
        boolean revoked = rows.revoke(accountId, id, clock.instant());
        if (revoked) {
            log.programTokenRevoked(accountId, id);
        }
        return revoked;
    }

    /** Revokes all tokens of the account, in the current transaction if there is one. */
    public void revokeAll(UUID accountId) {
        rows.revokeAll(accountId, clock.instant());
    }

    @Override
    public void close(UUID accountId) {
        revokeAll(accountId);
        rows.eraseNames(accountId);
    }

    @Override
    public void suspend(UUID accountId) {
        revokeAll(accountId);
    }
}
