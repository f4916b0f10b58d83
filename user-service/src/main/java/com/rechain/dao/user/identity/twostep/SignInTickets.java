package com.rechain.dao.user.identity.twostep;

import com.rechain.dao.user.identity.credential.CredentialService;
import com.rechain.dao.user.identity.password.PasswordHash;
import com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.Optional;
import java.util.UUID;

/**
 * Issues and validates the tickets that prove a correct password during the second-factor step. A
 * ticket stops working when the password changes, so a stolen password becomes useless.
 */
@ApplicationScoped
class SignInTickets {
    private final OneTimeTokens tokens;
    private final CredentialService credentials;

    SignInTickets(OneTimeTokens tokens, CredentialService credentials) {
        this.tokens = tokens;
        this.credentials = credentials;
    }

    SignInTicket make(UUID accountId) {
        return new SignInTicket(accountId, tokens.make(purpose(accountId)));
    }

    /** The ticket in {@code text}, if it can still be used. */
    Optional<SignInTicket> open(String text) {
        return SignInTicket.parse(text)
                .filter(ticket -> tokens.isValid(purpose(ticket.accountId()), ticket.token()));
    }

    /** Marks a ticket as used, in the current transaction. Returns false if it already was. */
    @Transactional(TxType.MANDATORY)
    boolean use(SignInTicket ticket) {
        return tokens.use(ticket.token());
    }

    private String purpose(UUID accountId) {
        String password = credentials.password(accountId).map(PasswordHash::phc).orElse("");
        return "second factor of " + accountId + " after " + password;
    }
}
