package com.rechain.dao.user.identity.secondfactor;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The second factors of an account. */
@Schema(name = "SecondFactors")
public record Factors(
        @Schema(examples = "2") int passkeys,
        @Schema(description = "Whether an authenticator app is set up") boolean authenticatorApp,
        @Schema(examples = "10") int recoveryCodesLeft) {
    /** Whether a sign-in needs a second factor after the password. */
    public boolean areRequired() {
        return passkeys > 0 || authenticatorApp;
    }
}
