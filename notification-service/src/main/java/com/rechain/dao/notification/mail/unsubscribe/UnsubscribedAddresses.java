package com.rechain.dao.notification.mail.unsubscribe;

import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.news.preference.Preferences;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Stores mail addresses without an account that have unsubscribed from invitations. */
@ApplicationScoped
public class UnsubscribedAddresses {
    private static final String ADD = "INSERT IGNORE INTO unsubscribed_address (id) VALUES (?)";
    private static final String FIND = "SELECT id FROM unsubscribed_address WHERE id IN ";
    private static final String REMOVE = "DELETE FROM unsubscribed_address WHERE id = ?";

    private final Primary primary;
    private final Preferences preferences;

    UnsubscribedAddresses(Primary primary, Preferences preferences) {
        this.primary = primary;
        this.preferences = preferences;
    }

    void add(UUID mailboxId) {
        Sql.of(ADD, mailboxId).update(primary);
    }

    /** Filters one or more mailbox ids (hashes of mail addresses) to the unsubscribed ones. */
    public List<UUID> filterUnsubscribed(List<UUID> mailboxIds) {
        return Sql.of(FIND).inList(mailboxIds).ids(primary);
    }

    /** Turns an address's opt-out into a preference of its account, where it can be changed. */
    @Transactional
    public void moveTo(UUID accountId, UUID mailboxId) {
        if (Sql.of(REMOVE, mailboxId).update(primary) == 1) {
            preferences.stopMail(accountId, Set.of(NotificationKind.INVITED));
        }
    }
}
