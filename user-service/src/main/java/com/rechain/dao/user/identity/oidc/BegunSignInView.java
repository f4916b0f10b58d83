package com.rechain.dao.user.identity.oidc;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The URL of the OpenID Connect provider's sign-in page. */
@Schema(name = "BegunSignIn")
public record BegunSignInView(
        @Schema(
                        examples = "https://login.example.org/authorize?response_type=code",
                        description = "Open it in the same browser")
                String url) {}
