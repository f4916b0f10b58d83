package com.rechain.dao.user.identity.link;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads links for notification-service, right before it mails them. */
@ApplicationScoped
class MailableLinks {
    private final LinkRows rows;
    private final LinkTokens tokens;
    private final InvitationRecipients readers;
    private final Clock clock;

    MailableLinks(LinkRows rows, LinkTokens tokens, InvitationRecipients readers, Clock clock) {
        this.rows = rows;
        this.tokens = tokens;
        this.readers = readers;
        this.clock = clock;
    }

    /** The links by id. Unknown ids are left out. */
    Map<UUID, MailableLink> find(List<UUID> ids) {
        Instant now = clock.instant();
        List<StoredLink> found = rows.find(ids);
        Map<UUID, InvitationRecipient> invitees =
                readers.find(
                        found.stream()
                                .filter(stored -> stored.stateAt(now) == LinkState.OPEN)
                                .map(StoredLink::link)
                                .filter(link -> link.kind() == LinkKind.ACCEPT_INVITATION)
                                .toList());
        Map<UUID, MailableLink> links = new HashMap<>();
        for (StoredLink stored : found) {
            UUID id = stored.link().id();
            String code = stored.link().kind() == LinkKind.SIGN_IN ? tokens.code(id) : null;
            links.put(
                    id,
                    new MailableLink(
                            stored.stateAt(now),
                            "/links/" + tokens.tokenFor(id),
                            code,
                            invitees.get(id)));
        }
        return links;
    }
}
