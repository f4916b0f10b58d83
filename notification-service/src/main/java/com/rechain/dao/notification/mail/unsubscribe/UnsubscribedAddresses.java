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

/** The addresses whose readers have unsubscribed from invitations without having an account. */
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
        primary.call(connection -> Sql.of(ADD).with(mailboxId).update(connection));
    }

    /** Filters one or more addresses to the unsubscribed ones. */
    public List<UUID> among(List<UUID> mailboxIds) {
        return primary.call(connection ->
                Sql.of(FIND)
                        .add(Sql.marks(mailboxIds.size()), mailboxIds.toArray())
                        .ids(connection));
    }

    /**
     * Makes the choice for an address a preference of the account that has it now, whose holder can
     * change it.
     */
    @Transactional
    public void moveTo(UUID accountId, UUID mailboxId) {
        if (primary.call(connection -> Sql.of(REMOVE).with(mailboxId).update(connection)) == 1) {
            preferences.stopMail(accountId, Set.of(NotificationKind.INVITED));
        }
    }
}
