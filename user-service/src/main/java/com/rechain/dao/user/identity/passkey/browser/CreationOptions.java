package com.rechain.dao.user.identity.passkey.browser;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The WebAuthn options that a browser needs to create a passkey. */
@Schema(name = "PublicKeyCredentialCreationOptionsJSON")
public record CreationOptions(
        Party rp,
        User user,
        @Schema(description = "Base64url") String challenge,
        List<Algorithm> pubKeyCredParams,
        @Schema(examples = "300000", description = "Milliseconds") long timeout,
        @Schema(description = "My passkeys: a device that has one of them refuses another")
                List<CredentialDescriptor> excludeCredentials,
        Selection authenticatorSelection,
        @Schema(examples = "none") String attestation) {
    public CreationOptions {
        pubKeyCredParams = List.copyOf(pubKeyCredParams);
        excludeCredentials = List.copyOf(excludeCredentials);
    }

    /** The relying party, which is this platform. */
    @Schema(name = "PasskeyParty")
    public record Party(
            @Schema(examples = "dao.example.org") String id,
            @Schema(examples = "REChain DAO") String name) {}

    /** The user who owns the passkey. */
    @Schema(name = "PasskeyUser")
    public record User(
            @Schema(description = "Base64url") String id,
            @Schema(examples = "ada") String name,
            @Schema(examples = "Ada Lovelace") String displayName) {}

    /** A signature algorithm, by its COSE number. */
    @Schema(name = "PasskeyAlgorithm")
    public record Algorithm(
            @Schema(examples = "public-key") String type, @Schema(examples = "-7") long alg) {}

    /** The requirements for the authenticator. */
    @Schema(name = "PasskeySelection")
    public record Selection(
            @Schema(examples = "required") String residentKey,
            boolean requireResidentKey,
            @Schema(examples = "required") String userVerification) {}
}
