package com.rechain.dao.notification.mail.queue;

import com.rechain.dao.notification.mail.MailConfig;
import com.rechain.dao.platform.background.schedule.DueWork;
import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.domain.userservice.PeopleApi.MailReportRequest;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/**
 * Reports undelivered invitation mails to user-service, so that inviters can see them. A report is
 * stored together with the mail's result, and deleted once user-service has received it.
 */
@ApplicationScoped
public class InvitationMailReports {

    /** A delay is reported only after this many attempts. */
    static final int DELAYED_AFTER_TRIES = 3;

    private static final String ADD = "INSERT IGNORE INTO invitation_mail_report (state, link_id) ";
    // Selects the invitation links of mails: a link is in the mail row or in its notifications.
    private static final List<String> LINKS_OF_MAILS =
            List.of(
                    "SELECT ?, link_id FROM mail WHERE kind = 'ACCEPT_INVITATION' AND link_id IS NOT NULL AND id IN ",
                    "SELECT ?, link_id FROM notification WHERE link_id IS NOT NULL AND mail_id IN ");
    private static final String UNREPORTED =
            """
            SELECT id FROM mail
            WHERE urgent IN (TRUE, FALSE) AND due_at <= ? AND NOT delay_reported
                AND (kind = 'ACCEPT_INVITATION'
                    OR EXISTS (SELECT 1 FROM notification WHERE mail_id = mail.id AND notification.link_id IS NOT NULL))
            LIMIT 10000 FOR UPDATE SKIP LOCKED\
            """;
    private static final String REPORTED = "UPDATE mail SET delay_reported = TRUE WHERE id IN ";
    private static final String WAITING =
            "SELECT state, link_id FROM invitation_mail_report ORDER BY state, link_id LIMIT 1000";
    private static final String ANY_WAITING = "SELECT 1 FROM invitation_mail_report";
    private static final String REMOVE =
            "DELETE FROM invitation_mail_report WHERE state = ? AND link_id IN ";

    private final Primary primary;
    private final PeopleApi users;
    private final MailConfig config;
    private final BooleanSupplier isDue;

    InvitationMailReports(
            Primary primary, @RestClient PeopleApi users, MailConfig config, DueWork work) {
        isDue = work.watch("mail reports", _ -> List.of(Sql.of(ANY_WAITING)));
        this.primary = primary;
        this.users = users;
        this.config = config;
    }

    private record Report(String state, UUID linkId) {
        static Report read(ResultSet row) throws SQLException {
            return new Report(row.getString(1), Columns.id(row, 2));
        }
    }

    /** Stores that the reader does not want the mail with this link. */
    public void addUnsubscribed(UUID linkId) {
        Sql.of(ADD).add("VALUES ('UNSUBSCRIBED', ?)", linkId).update(primary);
    }

    /** Stores reports about these outcomes. Runs no SQL for mails sent without delay. */
    void add(Connection connection, List<MailOutcome> outcomes) throws SQLException {
        Map<String, List<UUID>> mails = new TreeMap<>();
        for (MailOutcome outcome : outcomes) {
            state(outcome, config.enabled())
                    .ifPresent(state ->
                            mails.computeIfAbsent(state, _ -> new ArrayList<>())
                                    .add(outcome.mail().id()));
        }
        for (Map.Entry<String, List<UUID>> same : mails.entrySet()) {
            add(connection, same.getKey(), same.getValue());
        }
    }

    /** Reports waiting invitations as delayed, once a paused queue has failed often enough. */
    void addPaused(Connection connection, int failures, Instant now) throws SQLException {
        if (failures < DELAYED_AFTER_TRIES) {
            return;
        }
        List<UUID> mails = Sql.of(UNREPORTED, now).ids(connection);
        if (!mails.isEmpty()) {
            Sql.of(REPORTED).inList(mails).update(connection);
            add(connection, "DELAYED", mails);
        }
    }

    private static void add(Connection connection, String state, List<UUID> mails)
            throws SQLException {
        for (String links : LINKS_OF_MAILS) {
            Sql.of(ADD).add(links, state).inList(mails).update(connection);
        }
    }

    /** The state to report to user-service; empty if there is none. */
    static Optional<String> state(MailOutcome outcome, boolean mailEnabled) {
        if (!mailEnabled) {
            return Optional.of("TURNED_OFF");
        }
        int tries = outcome.mail().tries();
        boolean reported =
                switch (outcome.name()) {
                    case "REFUSED", "GIVEN_UP" -> true;
                    case "DELAYED" -> tries == DELAYED_AFTER_TRIES;
                    case "SENT" -> tries > DELAYED_AFTER_TRIES || outcome.mail().delayReported();
                    default -> false;
                };
        return reported ? Optional.of(outcome.name()) : Optional.empty();
    }

    /** Two instances may send the same report. user-service accepts duplicates in any order. */
    @Scheduled(
            identity = "report undelivered invitations",
            every = "5s",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void send() {
        if (!isDue.getAsBoolean()) {
            return;
        }
        List<Report> waiting = Sql.of(WAITING).list(primary, Report::read);
        waiting.stream()
                .collect(
                        Collectors.groupingBy(
                                Report::state,
                                Collectors.mapping(Report::linkId, Collectors.toList())))
                .forEach(this::deliver);
    }

    private void deliver(String state, List<UUID> linkIds) {
        users.reportInvitationMails(new MailReportRequest(state, linkIds));
        Sql.of(REMOVE, state).inList(linkIds).update(primary);
    }
}
