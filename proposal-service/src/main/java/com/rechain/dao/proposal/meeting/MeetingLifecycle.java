package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingEvent;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.proposal.ProposalProblem;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores each change of a meeting under its lock, together with its event. */
@ApplicationScoped
public class MeetingLifecycle {

    private static final Map<StepKind, String> EVENT_TYPES =
            Map.of(
                    StepKind.NOTICE,
                    MeetingEvent.NOTICED,
                    StepKind.EXTENDED,
                    MeetingEvent.EXTENDED,
                    StepKind.CANCELED,
                    MeetingEvent.CANCELED,
                    StepKind.FINISHED,
                    MeetingEvent.FINISHED);

    private final MeetingRows rows;
    private final Outbox outbox;
    private final Invalidations invalidations;
    private final Clock clock;

    MeetingLifecycle(MeetingRows rows, Outbox outbox, Invalidations invalidations, Clock clock) {
        this.rows = rows;
        this.outbox = outbox;
        this.invalidations = invalidations;
        this.clock = clock;
    }

    /** The cache tag of one meeting. */
    public static String tag(UUID id) {
        return Tags.of("agenda", id);
    }

    /** The cache tag of the list of a space's meetings. */
    public static String listTag(UUID spaceId) {
        return Tags.of("agendas", spaceId);
    }

    /** The meeting on the primary. */
    public Meeting require(UUID id) {
        return rows.findOnPrimary(id).orElseThrow(() -> MeetingRefusals.noMeeting(id));
    }

    /** Stores a draft. New meetings per day are limited: members cannot turn off their mails. */
    @Transactional
    public Meeting create(Meeting draft) {
        Instant now = clock.instant();
        int max = MeetingLimits.MEETINGS_A_DAY;
        if (rows.countCreatedSince(draft.spaceId(), now.minus(Duration.ofDays(1))) >= max) {
            MeetingRefusals.refuse(
                    ProposalProblem.SPACE_LIMIT_REACHED
                            .with(
                                    "A space can have %d new meetings in 24 hours. Delete a draft, or wait."
                                            .formatted(max))
                            .and("limit", "meetingsPerDay")
                            .and("most", max));
        }
        rows.insert(draft, now);
        invalidate(draft);
        return draft;
    }

    /** Applies a use case. If it changes nothing, nothing is stored or sent. */
    @Transactional
    public Meeting change(UUID id, Consumer<MeetingChange> useCase) {
        MeetingChange change = lock(id);
        Meeting before = change.meeting();
        useCase.accept(change);
        Optional<Meeting> changed = change.result();
        changed.ifPresent(after -> {
            rows.update(before, after, change.now());
            announce(before, after, change.now());
            invalidate(after);
        });
        return changed.orElse(before);
    }

    @Transactional
    public void discard(UUID id) {
        MeetingChange draft = lock(id);
        draft.requireState(MeetingState.DRAFT);
        rows.delete(id);
        invalidate(draft.meeting());
    }

    /** The payload of {@code rehearsal.deleted.v1}. */
    record RehearsalDeleted(UUID meetingId) {}

    /** Deletes a practice meeting whose proposals are already deleted; notifies voting-service. */
    @Transactional
    public void deleteRehearsal(Meeting rehearsal) {
        rows.delete(rehearsal.id());
        outbox.append("rehearsal.deleted.v1", rehearsal.id(), new RehearsalDeleted(rehearsal.id()));
        invalidate(rehearsal);
    }

    private MeetingChange lock(UUID id) {
        return new MeetingChange(
                rows.lock(id).orElseThrow(() -> MeetingRefusals.noMeeting(id)), clock.instant());
    }

    private void announce(Meeting before, Meeting after, Instant now) {
        if (after.state() != MeetingState.DRAFT) {
            MeetingDetails details = after.details();
            outbox.append(
                    eventType(before, after),
                    after.id(),
                    new MeetingEvent(
                            after.id(),
                            after.spaceId(),
                            details.title(),
                            details.form(),
                            details.startsAt(),
                            details.endsAt(),
                            after.version(),
                            now,
                            announcedStep(before, after)));
        }
    }

    private static String eventType(Meeting before, Meeting after) {
        return newSteps(before, after)
                .flatMap(kind -> Stream.ofNullable(EVENT_TYPES.get(kind)))
                .findFirst()
                .orElse(MeetingEvent.CHANGED);
    }

    private static @Nullable String announcedStep(Meeting before, Meeting after) {
        return newSteps(before, after)
                .filter(kind -> kind == StepKind.CORRECTED || kind == StepKind.ADDENDUM)
                .map(StepKind::name)
                .findFirst()
                .orElse(null);
    }

    /** The steps that this change added. Empty for a rehearsal, so that no consumer acts on it. */
    private static Stream<StepKind> newSteps(Meeting before, Meeting after) {
        return after.isRehearsal()
                ? Stream.empty()
                : after.steps().stream().skip(before.steps().size()).map(MeetingStep::kind);
    }

    private void invalidate(Meeting meeting) {
        invalidations.afterCommit(List.of(tag(meeting.id()), listTag(meeting.spaceId())));
    }
}
