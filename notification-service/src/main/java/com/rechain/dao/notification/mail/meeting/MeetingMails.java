package com.rechain.dao.notification.mail.meeting;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.notification.mail.queue.MailOutcome;
import com.rechain.dao.notification.mail.queue.MailOutcomeListener;
import com.rechain.dao.platform.domain.userservice.ElectorateApi.RegisterEntry;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Queues the mails about a meeting, and records whether its notice (invitation) was delivered. */
@ApplicationScoped
public class MeetingMails implements MailOutcomeListener {
    /** The kind of these mails in the queue. */
    public static final String KIND = "MEETING";

    private static final String ADD =
            "INSERT IGNORE INTO mail (id, kind, account_id, details, urgent, state, tries, due_at, give_up_at, created_at) VALUES ";

    private final Primary primary;
    private final MailConfig config;
    private final ObjectMapper json;
    private final Clock clock;

    MeetingMails(Primary primary, MailConfig config, ObjectMapper json, Clock clock) {
        this.primary = primary;
        this.config = config;
        this.json = json;
        this.clock = clock;
    }

    private record NoticeChange(UUID meetingId, NoticeState state) {}

    /**
     * Queues a mail for each of the people with a mail address, once for each {@code mailingId}.
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public void add(
            UUID mailingId, MeetingMailKind kind, UUID meetingId, List<RegisterEntry> people) {
        Instant now = clock.instant();
        List<MeetingMail> mails =
                people.stream()
                        .filter(RegisterEntry::byMail)
                        .map(one -> new MeetingMail(kind, meetingId, one.id(), one.invited(), now))
                        .toList();
        if (!mails.isEmpty()) {
            Sql.of(ADD).rows(mails, mail -> row(mailingId, mail)).update(primary);
        }
        if (kind == MeetingMailKind.NOTICE && !people.isEmpty()) {
            primary.call(connection -> NoticeRows.add(connection, meetingId, people, now));
        }
    }

    /** Queues a non-urgent mail, so that a large meeting cannot delay sign-in mails. */
    @Transactional(Transactional.TxType.MANDATORY)
    public void add(UUID eventId, MeetingMail mail) {
        Sql.of(ADD).rows(List.of(mail), one -> row(eventId, one)).update(primary);
    }

    private List<@Nullable Object> row(UUID mailingId, MeetingMail mail) {
        Instant now = clock.instant();
        return Sql.row(
                UUID.nameUUIDFromBytes(
                        (mailingId + " " + mail.recipientId()).getBytes(StandardCharsets.UTF_8)),
                KIND,
                mail.invited() ? null : mail.recipientId(),
                UncheckedJson.text(json, mail.values()),
                false,
                "WAITING",
                0,
                now,
                now.plus(config.giveUpAfter()),
                now);
    }

    /** Stores the delivery state of notices. Runs no SQL for other mails. */
    @Override
    public void onOutcomes(Connection connection, List<MailOutcome> outcomes, Instant now)
            throws SQLException {
        Map<NoticeChange, List<UUID>> changes = new HashMap<>();
        for (MailOutcome outcome : outcomes) {
            MeetingMail mail =
                    outcome.mail().kind().equals(KIND)
                            ? MeetingMail.of(outcome.mail().values())
                            : null;
            if (mail != null && mail.kind() == MeetingMailKind.NOTICE) {
                state(outcome, config.enabled())
                        .ifPresent(state ->
                                changes.computeIfAbsent(
                                                new NoticeChange(mail.meetingId(), state),
                                                _ -> new ArrayList<>())
                                        .add(mail.recipientId()));
            }
        }
        for (Map.Entry<NoticeChange, List<UUID>> same : changes.entrySet()) {
            NoticeRows.change(
                    connection,
                    same.getKey().meetingId(),
                    same.getValue(),
                    same.getKey().state(),
                    now);
        }
    }

    /** The state of a notice after a send attempt; empty if it does not change. */
    public static Optional<NoticeState> state(MailOutcome outcome, boolean mailEnabled) {
        if (!mailEnabled) {
            return Optional.of(NoticeState.TURNED_OFF);
        }
        return outcome.isWorthReporting()
                ? Optional.of(NoticeState.valueOf(outcome.name()))
                : Optional.empty();
    }
}
