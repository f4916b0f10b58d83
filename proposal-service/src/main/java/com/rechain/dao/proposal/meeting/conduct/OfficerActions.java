package com.rechain.dao.proposal.meeting.conduct;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.runtime.json.TimeText;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingStepCheck;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.meeting.plan.MeetingItemRequest;
import com.rechain.dao.proposal.meeting.plan.RuleCompletion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks and applies an officer's actions on a meeting, such as adding an item, writing notes, or
 * ending it. Opening votes is handled elsewhere. {@code by} is the acting member.
 */
record OfficerActions(MeetingChange change, Participant by) {

    private static final Pattern LEADING_DIGITS = Pattern.compile("^\\d{1,6}");

    void appoint(MeetingOfficers officers) {
        by.requireChairOrAdmin(change.meeting());
        new MeetingStepCheck(change.meeting()).requireMayAppoint();
        change.appoint(officers, by.id());
    }

    void addItem(MeetingItemRequest request, PublishingFacts space) {
        by.requireLeader(change.meeting());
        change.requireLive();
        List<FieldError> errors = new ArrayList<>();
        MeetingItem item =
                request.item(false, "", errors).orElseThrow(() -> MeetingRefusals.invalid(errors));
        change.add(
                new RuleCompletion(change.meeting(), space).afterNotice(numbered(item)), by.id());
        MeetingLimits.AgendaSizeLimit.OFFICERS.require(change.meeting().items());
    }

    /** Numbers a new item if the agenda has custom numbers, which its position could repeat. */
    private MeetingItem numbered(MeetingItem item) {
        OptionalInt highest =
                change.meeting().items().stream()
                        .flatMap(other -> Stream.ofNullable(other.number()))
                        .flatMap(number -> LEADING_DIGITS.matcher(number).results())
                        .mapToInt(digits -> Integer.parseInt(digits.group()))
                        .max();
        return item.number() != null || highest.isEmpty()
                ? item
                : new MeetingItem(
                        item.id(),
                        item.text(),
                        null,
                        item.voting(),
                        false,
                        "",
                        List.of(),
                        List.of(),
                        Integer.toString(highest.getAsInt() + 1),
                        item.excluded(),
                        List.of());
    }

    void writeNotes(MeetingNotesRequest notes) {
        by.requireLeader(change.meeting());
        change.requireUnfinished();
        notes.applyTo(change);
    }

    void extend(Instant end, Duration maxVotingPeriod) {
        by.requireChair(change.meeting());
        change.requireState(MeetingState.NOTICED);
        MeetingDetails details = change.meeting().details();
        MeetingRefusals.require(
                change.isPostal() && change.now().isBefore(details.endsAt()),
                ProposalProblem.MEETING_STATE,
                "Only a postal meeting can be extended, and only before its end.");
        if (end.isBefore(details.endsAt())) {
            throw MeetingRefusals.invalid(
                    "endsAt", "later", "It must be later than " + details.endsAt() + ".");
        }
        if (end.isAfter(details.startsAt().plus(maxVotingPeriod))) {
            throw MeetingRefusals.invalid(
                    "endsAt",
                    "voting-period",
                    "Voting can last at most " + TimeText.inWords(maxVotingPeriod) + ".");
        }
        if (end.isAfter(details.endsAt())) {
            change.extend(end, by.id());
        }
    }

    void end() {
        Meeting meeting = change.meeting();
        by.requireLeader(meeting);
        change.requireState(MeetingState.NOTICED, MeetingState.ENDED, MeetingState.FINISHED);
        if (meeting.state() == MeetingState.NOTICED) {
            if (change.isPostal() && change.now().isBefore(meeting.details().endsAt())) {
                new MeetingStepCheck(change.meeting()).requireMayFinishMinutes();
            }
            change.end(by.id());
        }
    }

    /** Reopens an ended meeting. Repeating it changes nothing. */
    void resume() {
        by.requireLeader(change.meeting());
        change.requireUnfinished();
        if (change.meeting().state() == MeetingState.ENDED) {
            MeetingLimits.requireStepWithinLimit(
                    change.meeting(), StepKind.RESUMED, MeetingLimits.RESUMPTIONS, "resumptions");
            change.resume(by.id());
        }
    }

    /** Adds a text to the finished minutes. Repeating it changes nothing. */
    void addAddendum(String given) {
        by.requireLeader(change.meeting());
        change.requireState(MeetingState.FINISHED);
        String text = MeetingRefusals.requiredText("text", given);
        if (!text.equals(change.meeting().steps().getLast().text())) {
            MeetingLimits.requireStepWithinLimit(
                    change.meeting(),
                    StepKind.ADDENDUM,
                    MeetingLimits.CORRECTIONS_OR_ADDENDA,
                    "addenda");
            change.addAddendum(text, by.id());
        }
    }

    void finish() {
        end();
        if (change.meeting().state() == MeetingState.ENDED) {
            new MeetingStepCheck(change.meeting()).requireMayFinishMinutes();
            change.finish(by.id());
        }
    }
}
