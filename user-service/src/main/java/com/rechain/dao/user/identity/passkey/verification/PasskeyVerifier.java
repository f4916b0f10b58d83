package com.rechain.dao.user.identity.passkey.verification;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.identity.passkey.browser.CreatedCredential;
import com.rechain.dao.user.identity.passkey.browser.SignedChallenge;
import com.rechain.dao.user.shared.security.SecurityLog;
import com.webauthn4j.WebAuthnManager;
import com.webauthn4j.converter.AttestedCredentialDataConverter;
import com.webauthn4j.converter.CollectedClientDataConverter;
import com.webauthn4j.converter.util.ObjectConverter;
import com.webauthn4j.credential.CredentialRecordImpl;
import com.webauthn4j.data.AuthenticationData;
import com.webauthn4j.data.AuthenticationParameters;
import com.webauthn4j.data.AuthenticationRequest;
import com.webauthn4j.data.PublicKeyCredentialParameters;
import com.webauthn4j.data.PublicKeyCredentialType;
import com.webauthn4j.data.RegistrationData;
import com.webauthn4j.data.RegistrationParameters;
import com.webauthn4j.data.RegistrationRequest;
import com.webauthn4j.data.attestation.authenticator.AttestedCredentialData;
import com.webauthn4j.data.attestation.authenticator.AuthenticatorData;
import com.webauthn4j.data.attestation.statement.COSEAlgorithmIdentifier;
import com.webauthn4j.data.client.CollectedClientData;
import com.webauthn4j.data.client.Origin;
import com.webauthn4j.data.client.challenge.DefaultChallenge;
import com.webauthn4j.server.ServerProperty;
import com.webauthn4j.verifier.exception.MaliciousCounterValueException;
import jakarta.inject.Singleton;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Verifies WebAuthn registrations and assertions. Any authenticator model is accepted, so
 * attestation is not checked.
 */
@Singleton
public class PasskeyVerifier {
    private static final Logger LOG = Logger.getLogger(PasskeyVerifier.class);
    private static final int MAX_CREDENTIAL_LENGTH = 4_096;
    private static final List<PublicKeyCredentialParameters> ALGORITHMS =
            List.of(
                    algorithm(COSEAlgorithmIdentifier.ES256),
                    algorithm(COSEAlgorithmIdentifier.EdDSA),
                    algorithm(COSEAlgorithmIdentifier.RS256));

    private final WebAuthnManager manager;
    private final CollectedClientDataConverter clientData;
    private final AttestedCredentialDataConverter credentials;
    private final SecurityLog log;

    PasskeyVerifier(SecurityLog log) {
        this.log = log;
        ObjectConverter converter = new ObjectConverter();
        manager = WebAuthnManager.createNonStrictWebAuthnManager(converter);
        clientData = new CollectedClientDataConverter(converter);
        credentials = new AttestedCredentialDataConverter(converter);
    }

    /** A verified new credential. */
    @SuppressWarnings("ArrayRecordComponent") // callers must not modify the arrays
    public record Created(
            byte[] credentialId,
            byte[] credential,
            long signCount,
            boolean backupEligible,
            boolean backedUp) {}

    /** The COSE numbers of the algorithms that passkeys can use, the best first. */
    public static List<Long> algorithms() {
        return ALGORITHMS.stream().map(algorithm -> algorithm.getAlg().getValue()).toList();
    }

    /** The challenge that a browser has passed on; empty if {@code json} is not client data. */
    public Optional<byte[]> challengeIn(String json) {
        try {
            CollectedClientData data = clientData.convert(decode(json));
            return Optional.ofNullable(data).map(found -> found.getChallenge().getValue());
        } catch (RuntimeException e) { // any parser exception means invalid input
            LOG.debug("A browser has sent client data that cannot be read", e);
            return Optional.empty();
        }
    }

    /** The new passkey; empty unless it matches {@code challenge} and the user was verified. */
    public Optional<Created> verify(
            RelyingParty party, CreatedCredential created, byte[] challenge) {
        RegistrationRequest request =
                new RegistrationRequest(
                        decode(created.response().attestationObject()),
                        decode(created.response().clientDataJSON()));
        try {
            RegistrationData data =
                    manager.verify(
                            request,
                            new RegistrationParameters(
                                    expected(party, challenge), ALGORITHMS, true, true));
            return Optional.of(created(data.getAttestationObject().getAuthenticatorData()))
                    .filter(found -> found.credential().length <= MAX_CREDENTIAL_LENGTH);
        } catch (RuntimeException e) { // any parser exception means invalid input
            LOG.debug("A new passkey was refused", e);
            return Optional.empty();
        }
    }

    private Created created(AuthenticatorData<?> data) {
        AttestedCredentialData credential = data.getAttestedCredentialData();
        return new Created(
                credential.getCredentialId(),
                credentials.convert(credential),
                data.getSignCount(),
                data.isFlagBE(),
                data.isFlagBS());
    }

    /**
     * Verifies that {@code passkey} has signed {@code challenge} for this platform. A counter that
     * has not increased indicates a cloned passkey, which is refused.
     *
     * @param alone whether the passkey is the only factor. Then the authenticator must have
     *     verified the user, and must identify the account
     */
    public Optional<VerifiedPasskey> verify(
            RelyingParty party,
            Passkey passkey,
            SignedChallenge signed,
            byte[] challenge,
            boolean alone) {
        if (!matchesUserHandle(passkey, signed, alone)) {
            return logRefusal(passkey, "another-holder");
        }
        try {
            AuthenticationData data =
                    manager.verify(
                            request(passkey, signed.response()),
                            new AuthenticationParameters(
                                    expected(party, challenge),
                                    stored(passkey),
                                    null,
                                    alone,
                                    true));
            AuthenticatorData<?> authenticatorData = data.getAuthenticatorData();
            return Optional.of(
                    new VerifiedPasskey(
                            passkey.id(),
                            passkey.accountId(),
                            authenticatorData.getSignCount(),
                            authenticatorData.isFlagBS()));
        } catch (MaliciousCounterValueException _) {
            return logRefusal(passkey, "cloned");
        } catch (RuntimeException e) { // any parser exception means invalid input
            LOG.debug("A passkey was refused", e);
            return logRefusal(passkey, "invalid");
        }
    }

    private Optional<VerifiedPasskey> logRefusal(Passkey passkey, String reason) {
        log.passkeyRefused(passkey.accountId(), passkey.id(), reason);
        return Optional.empty();
    }

    private static AuthenticationRequest request(
            Passkey passkey, SignedChallenge.Response response) {
        return new AuthenticationRequest(
                passkey.credentialId(),
                decode(response.authenticatorData()),
                decode(response.clientDataJSON()),
                decode(response.signature()));
    }

    private static boolean matchesUserHandle(
            Passkey passkey, SignedChallenge signed, boolean alone) {
        String handle = signed.response().userHandle();
        return handle == null
                ? !alone
                : Arrays.equals(decode(handle), Ids.toBytes(passkey.accountId()));
    }

    private CredentialRecordImpl stored(Passkey passkey) {
        return new CredentialRecordImpl(
                null,
                true,
                passkey.backupEligible(),
                passkey.backedUp(),
                passkey.signCount(),
                credentials.convert(passkey.credential()),
                null,
                null,
                null,
                null);
    }

    private static ServerProperty expected(RelyingParty party, byte[] challenge) {
        return ServerProperty.builder()
                .origin(new Origin(party.origin()))
                .rpId(party.id())
                .challenge(new DefaultChallenge(challenge))
                .build();
    }

    private static PublicKeyCredentialParameters algorithm(COSEAlgorithmIdentifier algorithm) {
        return new PublicKeyCredentialParameters(PublicKeyCredentialType.PUBLIC_KEY, algorithm);
    }

    private static byte[] decode(String base64) {
        return Base64.getUrlDecoder().decode(base64);
    }
}
