package com.rechain.dao.user.identity.passkey;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.user.identity.credential.method.SignInMethod;
import com.rechain.dao.user.identity.passkey.browser.CredentialDescriptor;
import com.rechain.dao.user.identity.passkey.browser.RequestOptions;
import com.rechain.dao.user.identity.passkey.browser.SignedChallenge;
import com.rechain.dao.user.identity.passkey.verification.Passkey;
import com.rechain.dao.user.identity.passkey.verification.PasskeyVerifier;
import com.rechain.dao.user.identity.passkey.verification.RelyingParty;
import com.rechain.dao.user.identity.passkey.verification.VerifiedPasskey;
import com.rechain.dao.user.shared.web.PlatformUrl;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Builds the browser options for signing a challenge with a passkey, and verifies the result. */
@ApplicationScoped
public class PasskeyChecks implements SignInMethod {
    /** How long the browser waits for the user. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final PasskeyRows rows;
    private final PasskeyVerifier verifier;
    private final Optional<RelyingParty> party;
    private final Clock clock;

    PasskeyChecks(PasskeyRows rows, PasskeyVerifier verifier, PlatformUrl address, Clock clock) {
        this.rows = rows;
        this.verifier = verifier;
        this.clock = clock;
        party = RelyingParty.at(address);
    }

    /**
     * Options that accept any passkey for this platform, and require user verification. They are
     * the same for all users. Empty if the public URL does not support passkeys.
     */
    public Optional<RequestOptions> optionsForAnyPasskey(byte[] challenge) {
        return party.map(relyingParty -> options(relyingParty, challenge, List.of(), "required"));
    }

    /** Options for the account's passkeys as a second factor; empty if none is usable. */
    public Optional<RequestOptions> optionsForAccount(UUID accountId, byte[] challenge) {
        List<CredentialDescriptor> known =
                rows.list(accountId).stream().map(Passkey::descriptor).toList();
        return party.filter(_ -> !known.isEmpty())
                .map(relyingParty -> options(relyingParty, challenge, known, "preferred"));
    }

    private static RequestOptions options(
            RelyingParty party,
            byte[] challenge,
            List<CredentialDescriptor> passkeys,
            String userVerification) {
        return new RequestOptions(
                Base64Url.encode(challenge),
                TIMEOUT.toMillis(),
                party.id(),
                passkeys,
                userVerification);
    }

    /** The challenge that was signed; empty if the browser has sent none. */
    public Optional<byte[]> challengeIn(SignedChallenge signed) {
        return verifier.challengeIn(signed.response().clientDataJSON());
    }

    /**
     * The passkey that has signed {@code challenge}; empty if it is unknown, or refused for any
     * other reason. Changes nothing.
     *
     * @param alone whether the passkey is the only factor. Then the authenticator must have
     *     verified the user, for example by PIN or fingerprint
     */
    public Optional<VerifiedPasskey> verify(
            SignedChallenge signed, byte[] challenge, boolean alone) {
        return party.flatMap(relyingParty ->
                rows.find(Base64.getUrlDecoder().decode(signed.id()))
                        .flatMap(passkey ->
                                verifier.verify(relyingParty, passkey, signed, challenge, alone)));
    }

    /**
     * Records the use of a passkey in the current transaction; returns false if it was removed or
     * used with the same counter meanwhile.
     */
    @Transactional(TxType.MANDATORY)
    public boolean use(VerifiedPasskey passkey) {
        return rows.markUsed(passkey, clock.instant());
    }

    @Override
    public List<UUID> usableCredentialIds(UUID accountId) {
        return party.isEmpty()
                ? List.of()
                : rows.list(accountId).stream().map(Passkey::id).toList();
    }
}
