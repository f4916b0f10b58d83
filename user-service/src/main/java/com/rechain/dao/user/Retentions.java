package com.rechain.dao.user;

import com.rechain.dao.platform.background.schedule.Retention;
import com.rechain.dao.user.identity.secondfactor.proof.OneTimeTokens;
import com.rechain.dao.user.shared.audit.AuditConfig;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;

/** Lists the tables of this service whose rows are deleted after a time. */
@Singleton
class Retentions {
    @Produces
    Retention.Tables tables(AuditConfig audit) {
        return Retention.Tables.of(
                Retention.hourly("audit_entry", "recorded_at", audit.kept()),
                // So that people who open an old link learn what has become of it.
                Retention.hourly("mail_link", "expires_at", Duration.ofDays(30)),
                // Longer than any access token that was issued for the program.
                Retention.hourly("program_token", "expires_at", Duration.ofDays(7)),
                Retention.hourly("used_sign_in_attempt", "expires_at", Duration.ZERO),
                // A clock that is a little behind must not accept a token again.
                Retention.hourly("used_token", "expires_at", OneTimeTokens.VALID_FOR));
    }
}
