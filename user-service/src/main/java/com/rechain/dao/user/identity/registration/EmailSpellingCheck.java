package com.rechain.dao.user.identity.registration;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;

/**
 * Finds accounts with the same email address in another spelling of its domain. The unique key
 * cannot do this: it compares exact spellings, because two older accounts may share a mailbox.
 */
@ApplicationScoped
class EmailSpellingCheck {
    // Locks the row: if both spellings are registered at the same time, only one commits.
    private static final String LOCK_OTHER_SPELLINGS =
            "SELECT id FROM account WHERE email_key IN %s LIMIT 1 FOR UPDATE";

    private final Primary primary;

    EmailSpellingCheck(Primary primary) {
        this.primary = primary;
    }

    /** Whether there is an account for {@code email} in another spelling. Needs a transaction. */
    boolean hasOther(EmailAddress email) {
        Set<String> keys = email.otherKeys();
        if (keys.isEmpty()) {
            return false;
        }
        return Sql.of(LOCK_OTHER_SPELLINGS.formatted(Sql.marks(keys.size())), keys.toArray())
                .exists(primary);
    }
}
