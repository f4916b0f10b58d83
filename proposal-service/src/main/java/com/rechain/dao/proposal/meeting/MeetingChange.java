package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A mutable working copy of a meeting, which one use case edits. Most changes also append a {@link
 * MeetingStep} to its history. The "notice" is the formal invitation to the meeting.
 */
public final class MeetingChange {

    private final Meeting before;
    private final Instant now;
    private final List<MeetingItem> items;
    private final List<MeetingStep> steps;
    private MeetingState state;
    private MeetingDetails details;
    private MeetingOfficers officers;
    private String notes;
    private WeightScale scale;
    private @Nullable String cancelReason;
    private @Nullable Instant noticedEndsAt;
    private boolean textsUnchanged;

    public MeetingChange(Meeting before, Instant now) {
        this.before = before;
        this.now = now;
        items = new ArrayList<>(before.items());
        steps = new ArrayList<>(before.steps());
        state = before.state();
        details = before.details();
        officers = before.officers();
        notes = before.notes();
        scale = new WeightScale(before.weightDecimals(), before.weightUnit());
        cancelReason = before.cancelReason();
        noticedEndsAt = before.noticedEndsAt();
    }

    public Instant now() {
        return now;
    }

    /** The meeting with the changes so far, at its old version. */
    public Meeting meeting() {
        return at(before.version(), before.textVersion());
    }

    /** The meeting at its next version; empty if nothing has changed. */
    public Optional<Meeting> result() {
        long next = before.version() + 1;
        return meeting().equals(before)
                ? Optional.empty()
                : Optional.of(at(next, textsUnchanged ? before.textVersion() : next));
    }

    private Meeting at(long version, long textVersion) {
        return new Meeting(
                before.id(),
                before.spaceId(),
                state,
                details,
                officers,
                List.copyOf(items),
                List.copyOf(steps),
                notes,
                cancelReason,
                noticedEndsAt,
                scale.decimals(),
                scale.unit(),
                version,
                textVersion,
                before.origin());
    }

    public void requireState(MeetingState... allowed) {
        if (!List.of(allowed).contains(state)) {
            MeetingRefusals.refuse(MeetingRefusals.wrongState(state));
        }
    }

    /** Requires that the notice is sent, and that the minutes can still change. */
    public void requireUnfinished() {
        requireState(MeetingState.NOTICED, MeetingState.ENDED);
    }

    public boolean isPostal() {
        return details.form() == MeetingForm.POSTAL;
    }

    /** Requires an unfinished meeting that is held in a room or online, not by postal vote. */
    public void requireLive() {
        requireUnfinished();
        MeetingRefusals.require(
                !isPostal(),
                ProposalProblem.MEETING_STATE,
                "A postal meeting votes once on each item, as the notice has it.");
    }

    /** Replaces the content of a draft. */
    public void plan(
            MeetingDetails nextDetails,
            MeetingOfficers nextOfficers,
            List<MeetingItem> nextItems,
            WeightScale nextScale) {
        requireState(MeetingState.DRAFT);
        details = nextDetails;
        officers = nextOfficers;
        scale = nextScale;
        items.clear();
        items.addAll(nextItems);
    }

    public void markNoticeSent(UUID by) {
        state = MeetingState.NOTICED;
        noticedEndsAt = details.endsAt();
        steps.add(new MeetingStep(StepKind.NOTICE, now, by, null, officers));
    }

    /** Replaces the content of a notice that has been sent. */
    public void correct(
            MeetingDetails nextDetails,
            List<MeetingItem> nextItems,
            MeetingCorrection correction,
            @Nullable String reason,
            UUID by) {
        details = nextDetails;
        if (!isPostal()) {
            noticedEndsAt = details.endsAt();
        }
        items.clear();
        items.addAll(nextItems);
        steps.add(new MeetingStep(StepKind.CORRECTED, now, by, null, null, reason, correction));
    }

    public void addAddendum(String text, UUID by) {
        steps.add(new MeetingStep(StepKind.ADDENDUM, now, by, null, null, text, null));
    }

    public void resume(UUID by) {
        state = MeetingState.NOTICED;
        addStep(StepKind.RESUMED, by, null);
    }

    /** Refuses the change if its caller has read another version. */
    public void requireVersion(IfMatch expected) {
        MeetingRefusals.require(
                expected.accepts(MeetingRouteSteps.etag(before)),
                PlatformProblem.PRECONDITION_FAILED,
                "The meeting has changed since you read it. Read it again, and repeat your request.");
    }

    public void appoint(MeetingOfficers next, UUID by) {
        if (!next.equals(officers)) {
            officers = next;
            steps.add(new MeetingStep(StepKind.OFFICERS, now, by, null, next));
        }
    }

    public void extend(Instant end, UUID by) {
        details = details.during(details.startsAt(), end);
        addStep(StepKind.EXTENDED, by, null);
    }

    public void end(UUID by) {
        state = MeetingState.ENDED;
        addStep(StepKind.ENDED, by, null);
    }

    public void finish(UUID by) {
        state = MeetingState.FINISHED;
        addStep(StepKind.FINISHED, by, null);
    }

    public void cancel(String reason, UUID by) {
        state = MeetingState.CANCELED;
        cancelReason = reason;
        addStep(StepKind.CANCELED, by, null);
    }

    public void addStep(StepKind kind, @Nullable UUID by, @Nullable UUID subjectId) {
        steps.add(new MeetingStep(kind, now, by, subjectId, null));
    }

    public void setNotes(String next) {
        notes = next;
    }

    /** Marks this change as one that alters no text, so clients need not reload the meeting. */
    public void keepTextVersion() {
        textsUnchanged = true;
    }

    public void add(MeetingItem item, UUID by) {
        items.add(item);
        addStep(StepKind.ITEM_ADDED, by, item.id());
    }

    public void replace(MeetingItem next) {
        items.replaceAll(item -> item.id().equals(next.id()) ? next : item);
    }

    public void replace(MeetingAmendment next) {
        editAmendments(amendment -> amendment.id().equals(next.id()) ? next : amendment);
    }

    public void replace(MeetingVote next) {
        UnaryOperator<MeetingVote> edit =
                vote -> vote.proposalId().equals(next.proposalId()) ? next : vote;
        items.replaceAll(item -> item.withVotes(item.votes().stream().map(edit).toList()));
        editAmendments(
                amendment -> amendment.withVotes(amendment.votes().stream().map(edit).toList()));
    }

    private void editAmendments(UnaryOperator<MeetingAmendment> edit) {
        items.replaceAll(
                item -> item.withAmendments(item.amendments().stream().map(edit).toList()));
    }

    public static <T> List<T> appended(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
