package com.rechain.dao.user.spaces.members.invitation;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Stores the delivery state of invitation mails. */
@ApplicationScoped
public class InvitationMailStates {
    // Sending an invitation again revokes the link of the earlier mail.
    private static final String INVITATIONS =
            "SELECT subject_id FROM mail_link WHERE kind = 'ACCEPT_INVITATION' AND revoked_at IS NULL AND id IN ";
    // Reports can arrive twice and in any order, so only DELAYED is overwritten.
    private static final String STORE =
            """
            UPDATE invitation SET mail_state = ?
            WHERE (mail_state IS NULL OR mail_state = 'DELAYED') AND sent_at <= ? AND id IN \
            """;

    private final Primary primary;
    private final Clock clock;

    InvitationMailStates(Primary primary, Clock clock) {
        this.primary = primary;
        this.clock = clock;
    }

    /**
     * Records the state of the mails with these links. Skips unknown and revoked links.
     *
     * @param state the name of a {@link MailProblem}, or {@code SENT}
     */
    public void report(String state, List<UUID> linkIds) {
        Instant now = clock.instant();
        Sql select = Sql.of(INVITATIONS).inList(linkIds);
        List<UUID> invitations = select.ids(primary);
        if (!invitations.isEmpty()) {
            store(state, now, invitations);
        }
    }

    /** Records that an invited account has no confirmed email address. */
    void markNoAddress(Invitation invitation) {
        store(MailProblem.NO_ADDRESS.name(), invitation.sentAt(), List.of(invitation.id()));
    }

    private void store(String state, Instant sentUntil, List<UUID> ids) {
        Sql update = Sql.of(STORE, state, sentUntil);
        update.inList(ids).update(primary);
    }
}
