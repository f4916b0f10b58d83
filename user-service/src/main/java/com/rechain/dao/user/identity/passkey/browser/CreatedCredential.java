package com.rechain.dao.user.identity.passkey.browser;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A new passkey, as a browser describes it by {@code toJSON()}. Other fields are ignored. */
@Schema(name = "RegistrationResponseJSON")
@JsonIgnoreProperties(ignoreUnknown = true)
public record CreatedCredential(@Schema(required = true) @NotNull @Valid Response response) {
    /** The authenticator's attestation response. */
    @Schema(name = "AuthenticatorAttestationResponseJSON")
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Response(
            @Schema(required = true, description = "Base64url") @NotNull @Base64Url
                    String clientDataJSON,
            @Schema(required = true, description = "Base64url") @NotNull @Base64Url
                    String attestationObject,
            @Size(max = 8)
                    @Nullable List<@NotNull @Pattern(regexp = "[a-z0-9-]{1,24}") String>
                            transports) {}
}
