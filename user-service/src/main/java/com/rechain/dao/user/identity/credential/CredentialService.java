package com.rechain.dao.user.identity.credential;

import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.extension.AccountMergeStep;
import com.rechain.dao.user.identity.credential.method.SignInMethod;
import com.rechain.dao.user.identity.password.PasswordHash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores the password hashes of accounts. */
@ApplicationScoped
public class CredentialService implements AccountClosingStep, AccountMergeStep, SignInMethod {
    private final CredentialRepository credentials;
    private final Clock clock;

    CredentialService(CredentialRepository credentials, Clock clock) {
        this.credentials = credentials;
        this.clock = clock;
    }

    /** Stores the first password of a new account, in the current transaction. */
    @Transactional(TxType.MANDATORY)
    public void create(UUID accountId, PasswordHash hash) {
        credentials.persist(Credential.password(accountId, hash, clock.instant()));
    }

    @Override
    public List<UUID> usableCredentialIds(UUID accountId) {
        return credentials.password(accountId).map(Credential::id).stream().toList();
    }

    /** The hash of the account's password, if it has one. */
    @Transactional(TxType.SUPPORTS) // a transaction would send four statements instead of one
    public Optional<PasswordHash> password(UUID accountId) {
        return credentials.password(accountId).map(Credential::passwordHash);
    }

    /** Replaces the password hash; returns false if another request has replaced it meanwhile. */
    @Transactional
    public boolean replace(UUID accountId, PasswordHash current, PasswordHash next) {
        Optional<Credential> credential =
                credentials.password(accountId).filter(c -> c.passwordHash().equals(current));
        credential.ifPresent(c -> c.replace(next, clock.instant()));
        return credential.isPresent();
    }

    /** Creates or overwrites the password, in the current transaction. */
    @Transactional(TxType.MANDATORY)
    public void set(UUID accountId, PasswordHash hash) {
        credentials
                .password(accountId)
                .ifPresentOrElse(
                        credential -> credential.replace(hash, clock.instant()),
                        () -> create(accountId, hash));
    }

    /**
     * Removes the password, in the current transaction. Only a link in a mail can set a new one.
     */
    @Transactional(TxType.MANDATORY)
    public void removePassword(UUID accountId) {
        credentials.password(accountId).ifPresent(credentials::delete);
    }

    @Override
    public void close(UUID accountId) {
        credentials.deleteAllOf(accountId);
    }

    @Override
    public void transfer(UUID from, UUID to) {
        password(from).ifPresent(hash -> create(to, hash));
    }
}
