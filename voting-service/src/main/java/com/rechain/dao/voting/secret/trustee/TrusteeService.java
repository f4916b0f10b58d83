package com.rechain.dao.voting.secret.trustee;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.voting.VotingProblem;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Appoints and dismisses trustees (key holders of secret votes), and runs the ceremony in which
 * they generate their key. Each method returns an error if it is refused.
 */
@ApplicationScoped
class TrusteeService {
    /** A trustee who has sent nothing for this long may have closed the page. */
    private static final Duration NOTIFY_AFTER_SILENCE = Duration.ofSeconds(15);

    private final Primary primary;
    private final Outbox outbox;
    private final Clock clock;

    TrusteeService(Primary primary, Outbox outbox, Clock clock) {
        this.primary = primary;
        this.outbox = outbox;
        this.clock = clock;
    }

    /**
     * Starts a key ceremony, replacing an unfinished one. The current trustees stay until it ends.
     */
    Optional<Problem> appoint(UUID spaceId, UUID by, List<UUID> userIds, int threshold) {
        List<TrusteeGroup.Trustee> trustees =
                IntStream.range(0, userIds.size())
                        .mapToObj(i ->
                                new TrusteeGroup.Trustee(i + 1, userIds.get(i), List.of(), null))
                        .toList();
        TrusteeGroup group =
                new TrusteeGroup(
                        spaceId,
                        Ids.next(),
                        TrusteeGroup.State.FORMING,
                        threshold,
                        by,
                        clock.instant(),
                        trustees);
        return primary.transact(connection -> {
            // Skip an identical request, so that a retry notifies the trustees only once.
            if (TrusteeRows.newest(connection, spaceId, TrusteeGroup.State.FORMING)
                    .filter(before ->
                            before.threshold() == threshold && before.trustees().equals(trustees))
                    .isEmpty()) {
                TrusteeRows.retire(connection, spaceId, TrusteeGroup.State.FORMING);
                TrusteeRows.add(connection, group);
                notifyTrustees(spaceId, TrusteesNeeded.Task.BEGIN, userIds);
            }
            return Optional.empty();
        });
    }

    /** Retires a trustee group. Votes that have already opened still use it. */
    Optional<Problem> dismiss(UUID spaceId, UUID groupId) {
        return primary.call(connection ->
                TrusteeRows.setState(connection, spaceId, groupId, TrusteeGroup.State.RETIRED))
                        == 0
                ? Optional.of(noGroup())
                : Optional.empty();
    }

    Optional<Problem> send(
            UUID spaceId, UUID groupId, UUID userId, TrusteeGroup.Round round, String message) {
        return primary.transact(connection -> {
            TrusteeGroup group = TrusteeRows.lock(connection, spaceId, groupId).orElse(null);
            if (group == null) {
                return Optional.of(noGroup());
            }
            TrusteeGroup.Trustee sender = group.trustee(userId).orElse(null);
            if (sender == null) {
                return Optional.of(
                        PlatformProblem.FORBIDDEN.with("You are not one of these trustees."));
            }
            if (sender.hasSent(round) && sender.sent().get(round.ordinal()).equals(message)) {
                return Optional.empty();
            }
            Optional<Problem> refusal = refusal(group, sender, round, message);
            if (refusal.isEmpty()) {
                TrusteeRows.storeMessage(
                        connection, group, sender.seat(), round, message, clock.instant());
                advance(
                        connection,
                        TrusteeRows.find(connection, spaceId, groupId).orElseThrow(),
                        round);
            }
            return refusal;
        });
    }

    private static Optional<Problem> refusal(
            TrusteeGroup group,
            TrusteeGroup.Trustee sender,
            TrusteeGroup.Round round,
            String message) {
        if (group.state() != TrusteeGroup.State.FORMING
                || !group.round().equals(Optional.of(round))
                || sender.hasSent(round)) {
            return Optional.of(
                    PlatformProblem.STATE_CONFLICT.with(
                            "The ceremony does not wait for this message from you. Read the trustees again."));
        }
        try {
            group.check(sender, round, message);
            return Optional.empty();
        } catch (BrokenException e) {
            return Optional.of(
                    VotingProblem.INVALID_TRUSTEE_MESSAGE.with(
                            "It was not stored: " + e.getMessage() + "."));
        }
    }

    private void advance(Connection connection, TrusteeGroup group, TrusteeGroup.Round sent)
            throws SQLException {
        if (group.round().isEmpty()) {
            TrusteeRows.retire(connection, group.spaceId(), TrusteeGroup.State.READY);
            TrusteeRows.setState(connection, group.spaceId(), group.id(), TrusteeGroup.State.READY);
        } else if (group.round().get() != sent) {
            Instant since = clock.instant().minus(NOTIFY_AFTER_SILENCE);
            notifyTrustees(
                    group.spaceId(),
                    TrusteesNeeded.Task.CONTINUE,
                    group.trustees().stream()
                            .filter(one -> Objects.requireNonNull(one.sentAt()).isBefore(since))
                            .map(TrusteeGroup.Trustee::userId)
                            .toList());
        }
    }

    private void notifyTrustees(UUID spaceId, TrusteesNeeded.Task task, List<UUID> userIds) {
        if (!userIds.isEmpty()) {
            outbox.append(
                    TrusteesNeeded.TYPE, spaceId, new TrusteesNeeded(spaceId, task, userIds, null));
        }
    }

    static Problem noGroup() {
        return PlatformProblem.NOT_FOUND.with("The space has no such group of trustees.");
    }
}
