package com.rechain.dao.user.identity.passkey.browser;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The WebAuthn options that a browser needs to use a passkey. */
@Schema(name = "PublicKeyCredentialRequestOptionsJSON")
public record RequestOptions(
        @Schema(description = "Base64url") String challenge,
        @Schema(examples = "300000", description = "Milliseconds") long timeout,
        @Schema(examples = "dao.example.org") String rpId,
        @Schema(description = "Empty if every passkey for this platform will do")
                List<CredentialDescriptor> allowCredentials,
        @Schema(examples = "required") String userVerification) {
    public RequestOptions {
        allowCredentials = List.copyOf(allowCredentials);
    }
}
