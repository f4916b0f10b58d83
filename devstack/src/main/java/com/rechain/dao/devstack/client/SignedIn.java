package com.rechain.dao.devstack.client;

import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Wallet;
import java.util.Map;
import java.util.UUID;

/**
 * A user with an access token.
 *
 * @param api a client that sends the user's access token
 */
public record SignedIn(UUID id, String handle, String accessToken, ApiClient api) {

    /** Registers a user with the mail address {@code <handle>@example.org}, and signs in. */
    public static SignedIn register(ApiClient anonymous, String handle, String password) {
        String email = handle + "@example.org";
        anonymous
                .post(
                        "/api/v1/auth/register",
                        Map.of(
                                "email",
                                email,
                                "handle",
                                handle,
                                "displayName",
                                handle,
                                "password",
                                password))
                .orFail();
        return signIn(anonymous, email, password);
    }

    public static SignedIn signIn(ApiClient anonymous, String email, String password) {
        Reply reply =
                anonymous
                        .post("/api/v1/auth/login", Map.of("email", email, "password", password))
                        .orFail();
        return of(anonymous, reply);
    }

    /** Signs in with a wallet of the local chain. The first sign-in creates the account. */
    public static SignedIn withWallet(ApiClient anonymous, Wallet wallet) {
        Reply challenge =
                anonymous
                        .post(
                                "/api/v1/auth/wallet/challenge",
                                Map.of("chainId", LocalChain.ID, "address", wallet.address()))
                        .orFail();
        String message = challenge.text("message");
        Map<String, String> proof =
                Map.of("message", message, "signature", wallet.signMessage(message));
        ApiClient browser =
                anonymous.with("Cookie", challenge.header("Set-Cookie").split(";", 2)[0]);
        return of(anonymous, browser.post("/api/v1/auth/wallet", proof).orFail());
    }

    private static SignedIn of(ApiClient anonymous, Reply reply) {
        String token = reply.text("accessToken");
        return new SignedIn(
                UUID.fromString(reply.json().at("/user/id").asText()),
                reply.json().at("/user/handle").asText(),
                token,
                anonymous.as(token));
    }
}
