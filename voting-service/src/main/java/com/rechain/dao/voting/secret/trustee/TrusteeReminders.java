package com.rechain.dao.voting.secret.trustee;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.space.SpaceRoles;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.validation.constraints.NotNull;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** Reminds trustees (key holders of secret votes). Each method returns an error if refused. */
@ApplicationScoped
public class TrusteeReminders {
    private static final Duration MIN_INTERVAL = Duration.ofMinutes(10);

    private final Primary primary;
    private final Outbox outbox;
    private final SpaceRoles roles;
    private final Clock clock;

    TrusteeReminders(Primary primary, Outbox outbox, SpaceRoles roles, Clock clock) {
        this.primary = primary;
        this.outbox = outbox;
        this.roles = roles;
        this.clock = clock;
    }

    /** The trustee to remind. */
    @Schema(name = "TrusteeReminder")
    public record ReminderRequest(@NotNull UUID userId) {}

    /** Reminds a trustee who has not yet sent their partial decryption of a vote. */
    public Optional<Problem> remindOfResult(
            TrusteeGroup group, UUID by, UUID userId, UUID proposalId, boolean isAwaited) {
        return remind(
                group,
                by,
                new TrusteesNeeded(
                        group.spaceId(), TrusteesNeeded.Task.OPEN, List.of(userId), proposalId),
                isAwaited);
    }

    Optional<Problem> remindOfCeremony(UUID spaceId, UUID groupId, UUID by, UUID userId) {
        TrusteeGroup group =
                primary.call(connection -> TrusteeRows.find(connection, spaceId, groupId))
                        .orElse(null);
        if (group == null) {
            return Optional.of(TrusteeService.noGroup());
        }
        TrusteeGroup.Round round = group.round().orElse(TrusteeGroup.Round.SHARE);
        TrusteesNeeded.Task task =
                round == TrusteeGroup.Round.CERTIFICATE
                        ? TrusteesNeeded.Task.BEGIN
                        : TrusteesNeeded.Task.CONTINUE;
        boolean isAwaited =
                group.state() == TrusteeGroup.State.FORMING
                        && group.trustee(userId).filter(one -> !one.hasSent(round)).isPresent();
        return remind(
                group, by, new TrusteesNeeded(spaceId, task, List.of(userId), null), isAwaited);
    }

    private Optional<Problem> remind(
            TrusteeGroup group, UUID by, TrusteesNeeded event, boolean isAwaited) {
        SpaceRole minRole = group.trustee(by).isPresent() ? SpaceRole.MEMBER : SpaceRole.ADMIN;
        return roles.checkRole(
                        group.spaceId(),
                        by,
                        minRole,
                        "Only owners, admins and the other trustees remind a trustee.")
                .or(() ->
                        isAwaited ? send(group, event) : conflict("No one waits for this person."));
    }

    /** Uses two transactions, because the trustee and the event can be in different shards. */
    private Optional<Problem> send(TrusteeGroup group, TrusteesNeeded event) {
        int seat = group.trustee(event.userIds().getFirst()).orElseThrow().seat();
        Instant now = clock.instant();
        if (!primary.call(
                connection ->
                        TrusteeRows.markReminded(
                                connection, group, seat, now, now.minus(MIN_INTERVAL)))) {
            return conflict("This trustee was reminded in the last ten minutes.");
        }
        return primary.transact(_ -> {
            outbox.append(
                    TrusteesNeeded.TYPE,
                    Objects.requireNonNullElse(event.proposalId(), event.spaceId()),
                    event);
            return Optional.empty();
        });
    }

    private static Optional<Problem> conflict(String detail) {
        return Optional.of(PlatformProblem.STATE_CONFLICT.with(detail));
    }
}
