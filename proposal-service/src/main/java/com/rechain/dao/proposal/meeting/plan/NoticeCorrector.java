package com.rechain.dao.proposal.meeting.plan;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment.AmendmentState;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection.CorrectedPart;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingNotice;
import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingStepCheck;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.meeting.amendment.Amendments;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects a meeting's notice (its invitation and agenda) after it was sent. Items keep their
 * notes, amendments and votes.
 */
record NoticeCorrector(MeetingChange change, Participant by) {

    /**
     * Applies a new notice. If nothing changes, no correction step is recorded.
     *
     * @param wanted the new details and items. The items have complete rules, and the ids of the
     *     items that they replace
     */
    void apply(Meeting wanted, @Nullable String reason) {
        Meeting meeting = change.meeting();
        by.requireChairOrAdmin(meeting);
        change.requireState(MeetingState.NOTICED);
        new MeetingStepCheck(meeting).requireMayCorrect();
        requireSameTerms(meeting.details(), wanted.details());
        List<MeetingItem> items = wanted.items().stream().map(this::withHistory).toList();
        requireHistoryKept(items);
        List<UUID> changedItemIds =
                Stream.concat(items.stream(), meeting.items().stream())
                        .map(MeetingItem::id)
                        .distinct()
                        .filter(id ->
                                !meeting.item(id)
                                        .map(NoticeCorrector::noticeFields)
                                        .equals(wanted.item(id).map(NoticeCorrector::noticeFields)))
                        .toList();
        List<CorrectedPart> changedParts = parts(meeting, wanted, changedItemIds);
        if (change.isPostal()) {
            requireAllowedForPostal(changedParts);
        }
        if (!changedParts.isEmpty()) {
            MeetingLimits.requireStepWithinLimit(
                    meeting,
                    StepKind.CORRECTED,
                    MeetingLimits.CORRECTIONS_OR_ADDENDA,
                    "corrections");
            change.correct(
                    wanted.details(),
                    items,
                    new MeetingCorrection(changedParts, changedItemIds, MeetingNotice.of(meeting)),
                    reason,
                    by.id());
        }
        change.appoint(wanted.officers(), by.id());
    }

    private static void requireSameTerms(MeetingDetails before, MeetingDetails after) {
        if ((before.form() == MeetingForm.POSTAL) != (after.form() == MeetingForm.POSTAL)) {
            throw MeetingRefusals.invalid(
                    "form",
                    "postal",
                    "A meeting cannot become a postal vote, or the reverse. Call it off, and copy it.");
        }
        Integer limit = after.proxyLimit();
        if (limit != null
                && limit < Objects.requireNonNullElse(before.proxyLimit(), Integer.MAX_VALUE)) {
            throw MeetingRefusals.invalid(
                    "proxyLimit",
                    "lower",
                    "Members may have given proxies already, so the limit can only rise. Call the meeting off, and copy it.");
        }
    }

    private static void requireAllowedForPostal(List<CorrectedPart> parts) {
        MeetingRefusals.require(
                Set.of(CorrectedPart.TITLE, CorrectedPart.PLACE, CorrectedPart.MESSAGE)
                        .containsAll(parts),
                ProposalProblem.MEETING_STATE,
                "The votes of a postal meeting are published, so its times, rules and items stay. Extend it, or call it off and copy it.");
    }

    /** Carries an item's history over. Open amendments to a different text become outdated. */
    private MeetingItem withHistory(MeetingItem next) {
        MeetingItem before = change.meeting().item(next.id()).orElse(next);
        MeetingRules voting = next.voting();
        List<MeetingAmendment> amendments =
                before.amendments().stream()
                        .map(amendment ->
                                voting == null
                                        ? amendment
                                        : amendment.withRules(Amendments.rulesUnder(voting)))
                        .map(amendment ->
                                amendment.state().waits()
                                                && !amendment.baseHash().equals(next.text().hash())
                                        ? amendment.withState(AmendmentState.OUTDATED)
                                        : amendment)
                        .toList();
        return new MeetingItem(
                next.id(),
                next.text(),
                null,
                voting,
                true,
                before.note(),
                amendments,
                before.votes(),
                next.number(),
                next.excluded(),
                before.withdrawn());
    }

    /**
     * Refuses to remove an item, or make it a heading, if it has a vote or an adopted amendment
     * (the public log refers to it), or an undecided amendment.
     */
    private void requireHistoryKept(List<MeetingItem> items) {
        for (MeetingItem before : change.meeting().items()) {
            if (items.stream()
                    .noneMatch(item -> item.id().equals(before.id()) && item.voting() != null)) {
                String title = before.text().title();
                List<AmendmentState> states =
                        before.amendments().stream().map(MeetingAmendment::state).toList();
                MeetingRefusals.require(
                        before.allVotes().findAny().isEmpty()
                                && !states.contains(AmendmentState.ADOPTED),
                        ProposalProblem.ITEM_VOTED,
                        "The item \"%s\" has had a vote or was amended, so it stays on the agenda. The chair need not call it."
                                .formatted(title));
                MeetingRefusals.require(
                        states.stream().noneMatch(AmendmentState::waits),
                        ProposalProblem.AMENDMENT_UNDECIDED,
                        "The item \"%s\" has an amendment that is not decided. The chair must refuse it first."
                                .formatted(title));
            }
        }
    }

    private static List<CorrectedPart> parts(
            Meeting before, Meeting after, List<UUID> changedItemIds) {
        return Stream.of(CorrectedPart.values())
                .filter(part ->
                        !fields(part, before).equals(fields(part, after))
                                || (part == CorrectedPart.AGENDA && !changedItemIds.isEmpty()))
                .toList();
    }

    private static List<?> fields(CorrectedPart part, Meeting meeting) {
        MeetingDetails details = meeting.details();
        return switch (part) {
            case TITLE -> List.of(details.title());
            case START -> List.of(details.startsAt());
            case END -> List.of(details.endsAt());
            case PLACE -> Arrays.asList(details.form(), details.place(), details.joining());
            case MESSAGE -> Arrays.asList(details.convener(), details.message());
            case RULES -> Arrays.asList(details.quorum(), details.paper(), details.proxyLimit());
            case AGENDA -> meeting.items().stream().map(MeetingItem::id).toList();
        };
    }

    /** The fields of an item that appear in the notice, for comparison. */
    private static List<?> noticeFields(MeetingItem item) {
        MeetingRules voting = item.voting();
        return Arrays.asList(
                item.text().hash(),
                voting == null ? null : voting.rulesHash(),
                item.number(),
                Set.copyOf(item.excluded()),
                item.inNotice());
    }
}
