package com.rechain.dao.user.identity.oidc.identity;

import com.rechain.dao.user.identity.oidc.provider.IdentityProvider;
import com.rechain.dao.user.shared.web.ExampleAccounts;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The body of a request to link an OpenID Connect identity to the caller's account. */
public record LinkIdentityRequest(
        @Schema(required = true, description = "From the address that you came back to")
                @NotNull
                @Size(min = 1, max = IdentityProvider.MAX_CODE_LENGTH)
                String code,
        @Schema(required = true, description = "From the same address")
                @NotNull
                @Size(min = 1, max = 100)
                String state,
        @Schema(required = true, examples = ExampleAccounts.DEMO_PASSWORD)
                @NotNull
                @Size(min = 1, max = 256)
                String currentPassword) {
    /** Leaves all secrets out, so that no log has them. */
    @Override
    public String toString() {
        return "LinkIdentityRequest[…]";
    }
}
