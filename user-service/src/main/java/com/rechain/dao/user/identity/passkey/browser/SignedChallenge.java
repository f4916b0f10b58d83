package com.rechain.dao.user.identity.passkey.browser;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A challenge that a passkey has signed, as a browser describes it by {@code toJSON()}. Other
 * fields are ignored.
 */
@Schema(name = "AuthenticationResponseJSON")
@JsonIgnoreProperties(ignoreUnknown = true)
public record SignedChallenge(
        @Schema(required = true, description = "Base64url") @NotNull @Base64Url String id,
        @Schema(required = true) @NotNull @Valid Response response) {
    /** The authenticator's assertion response. */
    @Schema(name = "AuthenticatorAssertionResponseJSON")
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Response(
            @Schema(required = true, description = "Base64url") @NotNull @Base64Url
                    String clientDataJSON,
            @Schema(required = true, description = "Base64url") @NotNull @Base64Url
                    String authenticatorData,
            @Schema(required = true, description = "Base64url") @NotNull @Base64Url
                    String signature,
            @Schema(description = "Base64url") @Base64Url @Nullable String userHandle) {}
}
