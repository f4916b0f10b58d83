package com.rechain.dao.notification.mail.queue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.InviteeContact;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Queues mails about a vote for people who are invited to a space but have not joined. Each mail
 * stores only the invitation's id; the mail address and link are looked up when it is composed.
 */
@ApplicationScoped
public class InviteeMails {
    public static final String KIND = "INVITEE_NEWS";
    private static final String ADD =
            "INSERT IGNORE INTO mail (id, kind, details, urgent, state, tries, due_at, give_up_at, created_at) VALUES ";

    private final Primary primary;
    private final MailConfig config;
    private final ObjectMapper json;
    private final Clock clock;

    InviteeMails(Primary primary, MailConfig config, ObjectMapper json, Clock clock) {
        this.primary = primary;
        this.config = config;
        this.json = json;
        this.clock = clock;
    }

    /** Queues a mail for each invitee who has an invitation link. Idempotent. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void add(NotificationEvent news, Collection<InviteeContact> invitees) {
        List<UUID> invitationIds =
                invitees.stream()
                        .filter(one -> one.linkId() != null)
                        .map(InviteeContact::invitationId)
                        .sorted()
                        .toList();
        if (!invitationIds.isEmpty()) {
            Instant now = clock.instant();
            Instant giveUpAt = now.plus(config.giveUpAfter());
            Sql insert =
                    Sql.of(ADD)
                            .rows(
                                    invitationIds,
                                    one ->
                                            Sql.row(
                                                    mailId(news, one),
                                                    KIND,
                                                    details(news, one),
                                                    false,
                                                    "WAITING",
                                                    0,
                                                    now,
                                                    giveUpAt,
                                                    now));
            insert.update(primary);
        }
    }

    public static boolean isInviteeMail(ClaimedMail mail) {
        return mail.kind().equals(KIND);
    }

    public static UUID invitationId(ClaimedMail mail) {
        return id(mail, "invitationId");
    }

    public static NotificationEvent news(ClaimedMail mail) {
        Map<String, String> values = mail.values();
        String variant = values.get("variant");
        return NotificationEvent.ofProposal(
                        NotificationKind.valueOf(Objects.requireNonNull(values.get("kind"))),
                        mail.id(),
                        id(mail, "spaceId"),
                        id(mail, "proposalId"))
                .withVariant(variant == null ? null : Variant.valueOf(variant))
                .withReason(values.get("reason"))
                .withActor(values.containsKey("actorId") ? id(mail, "actorId") : null);
    }

    private String details(NotificationEvent news, UUID invitationId) {
        Map<String, @Nullable Object> values = new HashMap<>();
        values.put("invitationId", invitationId);
        values.put("kind", news.kind());
        values.put("spaceId", news.spaceId());
        values.put("proposalId", news.proposalId());
        values.put("variant", news.variant());
        values.put("reason", news.reason());
        values.put("actorId", news.actorId());
        values.values().removeIf(Objects::isNull);
        return json.valueToTree(values).toString();
    }

    private static UUID mailId(NotificationEvent news, UUID invitationId) {
        return UUID.nameUUIDFromBytes(
                (news.kind() + " " + news.subjectId() + " " + invitationId)
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static UUID id(ClaimedMail mail, String name) {
        return UUID.fromString(Objects.requireNonNull(mail.values().get(name), name));
    }
}
