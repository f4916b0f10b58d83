package com.rechain.dao.user.identity.oidc.proof;

import com.rechain.dao.platform.storage.sql.ExpiredRows;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.user.identity.oidc.provider.SignInAttempt;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;

/** Remembers the attempts that were finished, so that each works once. */
@ApplicationScoped
class UsedAttempts {
    private static final String USE =
            "INSERT IGNORE INTO used_sign_in_attempt (state_hash, expires_at) VALUES (?, ?)";

    private final Primary primary;
    private final ExpiredRows oldRows;

    UsedAttempts(Primary primary, ExpiredRows oldRows) {
        this.primary = primary;
        this.oldRows = oldRows;
    }

    /** Marks an attempt as used; returns false if it was used before. */
    boolean use(SignInAttempt attempt) {
        byte[] hash = Sha256.of(attempt.state().getBytes(StandardCharsets.US_ASCII));
        return primary.call(c -> Sql.of(USE).with(hash, attempt.expiresAt()).update(c)) == 1;
    }

    @Scheduled(every = "1h", delayed = "15m")
    void purge() throws SQLException {
        oldRows.delete("used_sign_in_attempt", "expires_at", Duration.ZERO);
    }
}
