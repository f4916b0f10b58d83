package com.rechain.dao.user.identity.link;

import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.shared.text.email.EmailAddress;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;

/** Finds the recipients of a batch of invitation mails, in two queries. */
@ApplicationScoped
class InvitationRecipients {
    private static final String SELECT_INVITATIONS =
            "SELECT id, space_id, invited_by FROM invitation WHERE id IN ";
    private static final String SELECT_CONFIRMED_ACCOUNTS =
            "SELECT email_key, id FROM account WHERE email_verified_at IS NOT NULL AND email_key IN ";

    private final Primary primary;

    InvitationRecipients(Primary primary) {
        this.primary = primary;
    }

    /** The invitation that a link belongs to. */
    private record Origin(UUID id, UUID spaceId, UUID invitedBy) {}

    /** The recipients of these invitation links, by link id. */
    Map<UUID, InvitationRecipient> find(List<MailLink> links) {
        Map<UUID, InvitationRecipient> readers = new HashMap<>();
        if (links.isEmpty()) {
            return readers;
        }
        Map<UUID, Origin> origins = origins(links.stream().map(MailLink::subjectId).toArray());
        Map<String, UUID> accounts =
                accounts(links.stream().flatMap(link -> keys(link).stream()).distinct().toArray());
        for (MailLink link : links) {
            Origin origin = origins.get(link.subjectId());
            List<String> keys = keys(link);
            UUID confirmedAccountId =
                    keys.stream()
                            .map(accounts::get)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null);
            if (origin != null) {
                readers.put(
                        link.id(),
                        new InvitationRecipient(
                                origin.spaceId(),
                                origin.invitedBy(),
                                link.accountId() == null ? confirmedAccountId : link.accountId(),
                                hash(Collections.min(keys))));
            }
        }
        return readers;
    }

    private Map<UUID, Origin> origins(Object[] ids) {
        return Sql.of(SELECT_INVITATIONS)
                .inList(ids)
                .list(
                        primary,
                        row ->
                                new Origin(
                                        Columns.id(row, 1), Columns.id(row, 2), Columns.id(row, 3)))
                .stream()
                .collect(Collectors.toMap(Origin::id, origin -> origin));
    }

    private Map<String, UUID> accounts(Object[] keys) {
        return Sql.of(SELECT_CONFIRMED_ACCOUNTS)
                .inList(keys)
                .list(primary, row -> Map.entry(row.getString(1), Columns.id(row, 2)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** All spellings of the link's email address. */
    private static List<String> keys(MailLink link) {
        return EmailAddress.parse(link.address())
                .map(EmailAddress::allKeys)
                .orElseGet(() -> List.of(link.address()));
    }

    private static UUID hash(String mailbox) {
        return UUID.nameUUIDFromBytes(mailbox.getBytes(StandardCharsets.UTF_8));
    }
}
