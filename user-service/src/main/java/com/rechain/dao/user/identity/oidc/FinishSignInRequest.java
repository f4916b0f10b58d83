package com.rechain.dao.user.identity.oidc;

import com.rechain.dao.user.identity.oidc.provider.IdentityProvider;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The parameters with which the OpenID Connect provider redirects back to this platform. */
public record FinishSignInRequest(
        @Schema(required = true, description = "From the address that you came back to")
                @NotNull
                @Size(min = 1, max = IdentityProvider.MAX_CODE_LENGTH)
                String code,
        @Schema(required = true, description = "From the same address")
                @NotNull
                @Size(min = 1, max = 100)
                String state) {
    /** Leaves both values out, so that no log has them. */
    @Override
    public String toString() {
        return "FinishSignInRequest[…]";
    }
}
