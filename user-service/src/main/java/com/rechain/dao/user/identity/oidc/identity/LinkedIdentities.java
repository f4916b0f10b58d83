package com.rechain.dao.user.identity.oidc.identity;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.account.extension.AccountClosingStep;
import com.rechain.dao.user.identity.account.extension.AccountMergeStep;
import com.rechain.dao.user.identity.credential.method.SignInMethod;
import com.rechain.dao.user.identity.oidc.config.OidcConfig;
import com.rechain.dao.user.identity.oidc.config.ProviderSettings;
import com.rechain.dao.user.identity.oidc.identity.IdentityRows.OwnedIdentity;
import com.rechain.dao.user.identity.oidc.provider.ProviderClaims;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Stores which OpenID Connect identities belong to which accounts. */
@ApplicationScoped
public class LinkedIdentities implements AccountClosingStep, AccountMergeStep, SignInMethod {
    private final IdentityRows rows;
    private final Optional<ProviderSettings> provider;
    private final Clock clock;

    LinkedIdentities(IdentityRows rows, OidcConfig config, Clock clock) {
        this.rows = rows;
        provider = ProviderSettings.of(config);
        this.clock = clock;
    }

    /** Records a sign-in with the identity, and returns its account id; empty if unknown. */
    @Transactional(TxType.MANDATORY)
    public Optional<UUID> signIn(ProviderClaims claims) {
        Optional<OwnedIdentity> known = rows.find(claims);
        known.ifPresent(owned -> rows.markUsed(owned.identity().id(), clock.instant()));
        return known.map(OwnedIdentity::accountId);
    }

    /**
     * Stores the identity that an account is created with, in the current transaction; returns
     * false if it belongs to another account.
     */
    @Transactional(TxType.MANDATORY)
    public boolean addOriginal(UUID accountId, ProviderClaims claims) {
        Instant now = clock.instant();
        IdentityView identity =
                new IdentityView(Ids.next(), claims.issuer(), claims.label(), now, now);
        return rows.insert(accountId, identity, claims.subject(), true);
    }

    /**
     * Stores one more identity of an account, in the current transaction. The result names the
     * account that the identity belongs to, which may be another one.
     */
    @Transactional(TxType.MANDATORY)
    OwnedIdentity add(UUID accountId, ProviderClaims claims) {
        IdentityView identity =
                new IdentityView(
                        Ids.next(), claims.issuer(), claims.label(), clock.instant(), null);
        return rows.insert(accountId, identity, claims.subject(), false)
                ? new OwnedIdentity(accountId, identity)
                : rows.find(claims).orElseThrow();
    }

    /** The identities of an account, newest first. */
    List<IdentityView> list(UUID accountId) {
        return rows.list(accountId);
    }

    @Transactional(TxType.MANDATORY)
    void remove(IdentityView identity) {
        rows.delete(identity.id());
    }

    /**
     * Removes the identities that were linked after registration, in the current transaction. Call
     * it when the password may have leaked, because the password is enough to link an identity.
     */
    @Transactional(TxType.MANDATORY)
    public void removeAdded(UUID accountId) {
        rows.deleteAdded(accountId);
    }

    @Override
    public List<UUID> usableCredentialIds(UUID accountId) {
        return rows.list(accountId).stream()
                .filter(identity -> isConfigured(identity.issuer()))
                .map(IdentityView::id)
                .toList();
    }

    private boolean isConfigured(String issuer) {
        return provider.filter(settings -> settings.issuer().equals(issuer)).isPresent();
    }

    @Override
    public void close(UUID accountId) {
        rows.deleteAll(accountId);
    }

    @Override
    public void transfer(UUID from, UUID to) {
        rows.transfer(from, to);
    }
}
