package com.rechain.dao.gateway.admission.auth;

import com.rechain.dao.platform.security.VerificationKeys;
import java.security.PublicKey;
import java.util.HashMap;
import java.util.Map;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/** The keys that verify access tokens, as user-service last published them. Thread-safe. */
public final class PublishedKeys implements VerificationKeys {
    private volatile Map<String, PublicKey> keys = Map.of();
    private volatile boolean givenUp;
    private volatile Runnable unknownKeyAction = () -> {};

    @Override
    public boolean loaded() {
        return !keys.isEmpty();
    }

    /** Whether no keys are loaded yet and the gateway is still waiting for them. */
    public boolean awaited() {
        return !loaded() && !givenUp;
    }

    void stopWaiting() {
        givenUp = true;
    }

    @Override
    public @Nullable PublicKey find(String keyId) {
        PublicKey key = keys.get(keyId);
        if (key == null) {
            unknownKeyAction.run();
        }
        return key;
    }

    /**
     * Runs {@code action} whenever a token names an unknown key, on the thread that checks the
     * token.
     */
    void onUnknownKey(Runnable action) {
        unknownKeyAction = action;
    }

    /**
     * Replaces all keys with those of the JSON Web Key Set {@code jwks}.
     *
     * @throws JoseException if it is invalid or has no RSA key; the old keys are kept
     */
    void replace(String jwks) throws JoseException {
        Map<String, PublicKey> published = new HashMap<>();
        for (JsonWebKey key : new JsonWebKeySet(jwks).getJsonWebKeys()) {
            if (key instanceof RsaJsonWebKey rsa && rsa.getKeyId() != null) {
                published.put(rsa.getKeyId(), rsa.getRsaPublicKey());
            }
        }
        if (published.isEmpty()) {
            throw new JoseException("The key set has no RSA key");
        }
        keys = Map.copyOf(published);
    }
}
