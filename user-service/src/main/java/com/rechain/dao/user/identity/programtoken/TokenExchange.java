package com.rechain.dao.user.identity.programtoken;

import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.programtoken.ProgramTokenRows.OwnedToken;
import com.rechain.dao.user.identity.token.AccessTokens;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/** Exchanges a personal API token for a short-lived access token that all services verify. */
@ApplicationScoped
class TokenExchange {
    private final ProgramTokenRows rows;
    private final AccountService accounts;
    private final AccessTokens accessTokens;
    private final Clock clock;

    TokenExchange(
            ProgramTokenRows rows,
            AccountService accounts,
            AccessTokens accessTokens,
            Clock clock) {
        this.rows = rows;
        this.accounts = accounts;
        this.accessTokens = accessTokens;
        this.clock = clock;
    }

    /** Issues an access token; empty if {@code secret} is unknown, expired or revoked. */
    Optional<ProgramAccessView> issueAccessToken(ProgramSecret secret) {
        Instant now = clock.instant();
        return rows.find(secret, now)
                .flatMap(owned ->
                        accounts.findActive(owned.accountId())
                                .map(account -> issue(account, owned, now)));
    }

    private ProgramAccessView issue(AccountView account, OwnedToken owned, Instant now) {
        ProgramTokenView token = owned.token();
        String accessToken =
                accessTokens.issueForProgram(
                        account.id(), account.handle(), token.id(), token.scope().claim());
        rows.markUsed(token.id(), now);
        return new ProgramAccessView(
                accessToken, "Bearer", accessTokens.lifetime().toSeconds(), token.scope());
    }
}
