package com.rechain.dao.user.identity.oidc;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The provider's sign-in URL. */
@Schema(name = "BegunSignIn")
public record BegunSignInView(
        @Schema(
                        examples = "https://login.example.org/authorize?response_type=code",
                        description = "Open it in the same browser")
                String url) {}
