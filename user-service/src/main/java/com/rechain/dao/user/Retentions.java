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
                // Kept so that an old link can still report that it is expired or used.
                Retention.hourly("mail_link", "expires_at", Duration.ofDays(30)),
                // Kept so that the row outlives every access token issued for this API token.
                Retention.hourly("program_token", "expires_at", Duration.ofDays(7)),
                Retention.hourly("used_sign_in_attempt", "expires_at", Duration.ZERO),
                // Kept after expiry, so an instance with a slow clock cannot accept it again.
                Retention.hourly("used_token", "expires_at", OneTimeTokens.VALID_FOR));
    }
}
