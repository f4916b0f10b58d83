package com.rechain.dao.user.identity.passkey;

import com.rechain.dao.platform.brand.BrandConfig;
import com.rechain.dao.platform.brand.BrandName;
import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.UniqueKey;
import com.rechain.dao.user.identity.account.AccountService;
import com.rechain.dao.user.identity.account.lookup.AccountView;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.LastMethod;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Removed;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Unknown;
import com.rechain.dao.user.identity.credential.method.SignInMethods;
import com.rechain.dao.user.identity.mail.MailNotice;
import com.rechain.dao.user.identity.passkey.AddPasskeyOutcome.Added;
import com.rechain.dao.user.identity.passkey.AddPasskeyOutcome.Refused;
import com.rechain.dao.user.identity.passkey.AddPasskeyOutcome.Taken;
import com.rechain.dao.user.identity.passkey.AddPasskeyOutcome.TooMany;
import com.rechain.dao.user.identity.passkey.AddPasskeyOutcome.Unavailable;
import com.rechain.dao.user.identity.passkey.browser.CreationOptions;
import com.rechain.dao.user.identity.passkey.verification.Passkey;
import com.rechain.dao.user.identity.passkey.verification.PasskeyVerifier;
import com.rechain.dao.user.identity.passkey.verification.RelyingParty;
import com.rechain.dao.user.identity.password.HashPoolFullException;
import com.rechain.dao.user.identity.secondfactor.FactorChanges;
import com.rechain.dao.user.identity.secondfactor.NewRecoveryCodes;
import com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens;
import com.rechain.dao.user.shared.web.PlatformUrl;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Registers, lists, renames and removes the passkeys of accounts. */
@ApplicationScoped
class Passkeys {
    private static final int MAX_PASSKEYS = 20;

    private final PasskeyRows rows;
    private final PasskeyVerifier verifier;
    private final OneTimeTokens challenges;
    private final FactorChanges factors;
    private final SignInMethods methods;
    private final AccountService accounts;
    private final Optional<RelyingParty> party;
    private final String platformName;
    private final Clock clock;

    Passkeys(
            PasskeyRows rows,
            PasskeyVerifier verifier,
            OneTimeTokens challenges,
            FactorChanges factors,
            SignInMethods methods,
            AccountService accounts,
            PlatformUrl address,
            BrandConfig brand,
            Clock clock) {
        this.rows = rows;
        this.verifier = verifier;
        this.challenges = challenges;
        this.factors = factors;
        this.methods = methods;
        this.accounts = accounts;
        this.clock = clock;
        party = RelyingParty.at(address);
        platformName = brand.name().orElse(BrandName.DEFAULT).text();
    }

    List<PasskeyView> list(UUID accountId) {
        return rows.list(accountId).stream().map(PasskeyView::of).toList();
    }

    /** The options for creating a passkey; empty if the public URL does not support passkeys. */
    Optional<CreationOptions> options(Caller caller) {
        return party.map(relyingParty -> options(relyingParty, caller));
    }

    private CreationOptions options(RelyingParty relyingParty, Caller caller) {
        UUID accountId = caller.userId();
        String displayName =
                accounts.findActive(accountId).map(AccountView::displayName).orElse("");
        return new CreationOptions(
                new CreationOptions.Party(relyingParty.id(), platformName),
                new CreationOptions.User(
                        Base64Url.encode(Ids.toBytes(accountId)), caller.handle(), displayName),
                Base64Url.encode(challenges.make(purpose(accountId))),
                PasskeyVerifier.algorithms().stream()
                        .map(number -> new CreationOptions.Algorithm("public-key", number))
                        .toList(),
                PasskeyChecks.TIMEOUT.toMillis(),
                rows.list(accountId).stream().map(Passkey::descriptor).toList(),
                // Require a discoverable credential, so users can sign in without a name.
                new CreationOptions.Selection("required", true, "required"),
                "none");
    }

    /**
     * Registers a passkey that was created with {@link #options}.
     *
     * @throws HashPoolFullException if the recovery codes cannot be hashed because of overload
     */
    AddPasskeyOutcome add(UUID accountId, AddPasskeyRequest request) {
        if (party.isEmpty()) {
            return new Unavailable();
        }
        Optional<byte[]> challenge =
                verifier.challengeIn(request.credential().response().clientDataJSON());
        Optional<PasskeyVerifier.Created> created =
                challenge.flatMap(
                        signed -> verifier.verify(party.get(), request.credential(), signed));
        if (created.isEmpty()) {
            return new Refused();
        }
        Passkey passkey = passkey(accountId, request, created.get());
        if (!challenges.isValid(purpose(accountId), challenge.get())) {
            return addedBefore(passkey);
        }
        NewRecoveryCodes codes = factors.prepareRecoveryCodes(accountId);
        try {
            return QuarkusTransaction.requiringNew()
                    .call(() -> add(passkey, challenge.get(), codes));
        } catch (RuntimeException e) {
            if (UniqueKey.violatedBy(e).filter("uq_passkey_credential_id"::equals).isPresent()) {
                return new Taken();
            }
            throw e;
        }
    }

    private AddPasskeyOutcome add(Passkey passkey, byte[] challenge, NewRecoveryCodes codes) {
        UUID accountId = passkey.accountId();
        if (!factors.lock(accountId)) {
            return new Refused();
        }
        if (!challenges.use(challenge)) {
            return addedBefore(passkey);
        }
        if (factors.find(accountId).passkeys() >= MAX_PASSKEYS) {
            return new TooMany();
        }
        rows.insert(passkey);
        List<String> recoveryCodes =
                factors.completeAddition(accountId, MailNotice.PASSKEY_ADDED, codes);
        return new Added(new NewPasskeyView(PasskeyView.of(passkey), recoveryCodes));
    }

    /** Answers a retried request with the stored passkey, without the recovery codes. */
    private AddPasskeyOutcome addedBefore(Passkey passkey) {
        return rows.find(passkey.credentialId())
                .filter(known -> known.accountId().equals(passkey.accountId()))
                .map(known -> new NewPasskeyView(PasskeyView.of(known), List.of()))
                .<AddPasskeyOutcome>map(Added::new)
                .orElseGet(Refused::new);
    }

    private Passkey passkey(
            UUID accountId, AddPasskeyRequest request, PasskeyVerifier.Created created) {
        return new Passkey(
                Ids.next(),
                accountId,
                request.name(),
                created.credentialId(),
                created.credential(),
                Objects.requireNonNullElse(request.credential().response().transports(), List.of()),
                created.signCount(),
                created.backupEligible(),
                created.backedUp(),
                clock.instant(),
                null);
    }

    /** Renames a passkey; empty if the account has none with this id. */
    Optional<PasskeyView> rename(UUID accountId, UUID id, String name) {
        rows.rename(accountId, id, name);
        return rows.find(accountId, id).map(PasskeyView::of);
    }

    /** Removes a passkey, unless it is the account's last sign-in method. */
    RemovalOutcome remove(UUID accountId, UUID id) {
        return QuarkusTransaction.requiringNew().call(() -> removeLocked(accountId, id));
    }

    private RemovalOutcome removeLocked(UUID accountId, UUID id) {
        if (!factors.lock(accountId) || rows.find(accountId, id).isEmpty()) {
            return new Unknown();
        }
        if (!methods.canSignInWithout(accountId, List.of(id))) {
            return new LastMethod();
        }
        rows.delete(accountId, id);
        factors.completeRemoval(accountId);
        return new Removed();
    }

    private static String purpose(UUID accountId) {
        return "new passkey of " + accountId;
    }
}
