package com.rechain.dao.user.identity.oidc.provider;

import com.rechain.dao.platform.encoding.Base64Url;
import com.rechain.dao.tally.json.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * The values that bind the OpenID Connect provider's response to the browser that started the
 * sign-in.
 *
 * @param ticket the random secret that the browser keeps in a cookie
 * @param state comes back with the authorization code
 * @param nonce comes back in the ID token
 * @param verifier the PKCE verifier, which proves that this platform requested the code (RFC 7636)
 * @param expiresAt the deadline for finishing the attempt
 */
public record SignInAttempt(
        String ticket, String state, String nonce, String verifier, Instant expiresAt) {
    /** The PKCE code challenge: the hash of the verifier. */
    String challenge() {
        return Base64Url.encode(Sha256.of(verifier.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Leaves the secrets out, so that no log has them. */
    @Override
    public String toString() {
        return "SignInAttempt[…]";
    }
}
