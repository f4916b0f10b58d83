package com.rechain.dao.platform.http.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.runtime.InternalConfig;
import java.security.MessageDigest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks the internal secret. If none is configured, every check fails. */
public final class InternalSecret {
    private InternalSecret() {}

    /** Whether {@code offered} is the secret. Takes the same time for every wrong value. */
    public static boolean matches(InternalConfig config, @Nullable String offered) {
        Optional<String> secret = config.secret().filter(text -> !text.isBlank());
        return offered != null
                && secret.isPresent()
                && MessageDigest.isEqual(secret.get().getBytes(UTF_8), offered.getBytes(UTF_8));
    }
}
