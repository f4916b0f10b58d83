package com.rechain.dao.user.identity.oidc.proof;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.user.identity.oidc.provider.SignInAttempt;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;

/** Records finished OpenID Connect sign-in attempts, so that none can be replayed. */
@ApplicationScoped
class UsedSignInAttempts {
    private static final String USE =
            "INSERT IGNORE INTO used_sign_in_attempt (state_hash, expires_at) VALUES (?, ?)";

    private final Primary primary;

    UsedSignInAttempts(Primary primary) {
        this.primary = primary;
    }

    /** Marks an attempt as used; returns false if it was used before. */
    boolean use(SignInAttempt attempt) {
        byte[] hash = Sha256.of(attempt.state().getBytes(StandardCharsets.US_ASCII));
        return Sql.of(USE, hash, attempt.expiresAt()).update(primary) == 1;
    }
}
