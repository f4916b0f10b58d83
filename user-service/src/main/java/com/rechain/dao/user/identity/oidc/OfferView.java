package com.rechain.dao.user.identity.oidc;

import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Whether people can sign in with an OpenID Connect provider, and with a wallet. */
@Schema(name = "ProviderOffer")
public record OfferView(
        boolean offered,
        @Schema(examples = "Example Cooperative", description = "For the label of the button")
                @Nullable String name,
        @Schema(description = "Whether wallets can sign in, on the chains of /chains")
                boolean wallets) {}
