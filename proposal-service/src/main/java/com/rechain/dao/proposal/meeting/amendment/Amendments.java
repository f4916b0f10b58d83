package com.rechain.dao.proposal.meeting.amendment;

import static com.rechain.dao.tally.meeting.MeetingRules.ofAmendment;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment.AmendmentState;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingStepCheck;
import com.rechain.dao.proposal.meeting.Motions;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.proposal.state.ProposalOutcome;
import com.rechain.dao.tally.rules.Rules;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Applies the use cases of amendments (new texts for an agenda item) to a meeting: propose, reword,
 * withdraw and decide. The "mover" is the member who proposed the amendment.
 */
public final class Amendments {

    private final MeetingChange change;

    public Amendments(MeetingChange change) {
        this.change = change;
    }

    public void propose(AmendmentRequest request, Participant by) {
        Meeting meeting = change.meeting();
        UUID moverId = Objects.requireNonNullElse(request.moverId(), by.id());
        requireMover(moverId, by);
        MeetingItem item =
                meeting.item(MeetingRefusals.required("itemId", request.itemId()))
                        .filter(found -> found.voting() != null)
                        .orElseThrow(() ->
                                MeetingRefusals.invalid(
                                        "itemId",
                                        "agenda",
                                        "The agenda has no motion or election with this id."));
        requireUnvoted(item);
        long moverAmendmentCount =
                meeting.items().stream()
                        .flatMap(any -> any.amendments().stream())
                        .filter(amendment -> amendment.moverId().equals(moverId))
                        .count();
        MeetingRefusals.require(
                by.leads(meeting) || moverAmendmentCount < MeetingLimits.AMENDMENTS_OF_A_MEMBER,
                ProposalProblem.TOO_MANY_AMENDMENTS,
                "A member can propose %d amendments in a meeting. Ask the chair to enter more."
                        .formatted(MeetingLimits.AMENDMENTS_OF_A_MEMBER));
        MeetingRules itemRules = Objects.requireNonNull(item.voting());
        MeetingAmendment amendment =
                new MeetingAmendment(
                        Ids.next(),
                        moverId,
                        change.now(),
                        AmendmentState.PROPOSED,
                        item.text().hash(),
                        request.appliedTo(item.text(), itemRules),
                        rulesUnder(itemRules),
                        null,
                        List.of());
        change.replace(item.withAmendments(MeetingChange.appended(item.amendments(), amendment)));
        requireWithinLimits(by);
    }

    /** The rules of an amendment to an item with these rules. */
    public static MeetingRules rulesUnder(MeetingRules itemRules) {
        return Motions.frozen(ofAmendment(Rules.parse(itemRules.rules()).orElseThrow()));
    }

    /** Gives an amendment another text, which the chair must admit anew. */
    public void reword(UUID id, AmendmentRequest request, Participant by) {
        MeetingAmendment amendment = find(id);
        requireMover(amendment.moverId(), by);
        requireOpen(amendment.state().waits() && amendment.votes().isEmpty());
        MeetingRefusals.requireTextUnchanged(
                amendment.text(),
                Objects.requireNonNullElse(request.replacesHash(), amendment.text().hash()));
        MeetingItem item = itemOf(amendment);
        MeetingText text = request.appliedTo(item.text(), Objects.requireNonNull(item.voting()));
        change.replace(
                amendment.withText(item.text().hash(), text).withState(AmendmentState.PROPOSED));
        requireWithinLimits(by);
    }

    /** Withdraws an amendment and erases its text, so that officers can remove insults. */
    public void withdraw(UUID id, Participant by) {
        MeetingAmendment amendment = find(id);
        requireMover(amendment.moverId(), by);
        if (amendment.state() != AmendmentState.WITHDRAWN) {
            requireOpen(amendment.state().waits() && amendment.votes().isEmpty());
            MeetingText unchanged = itemOf(amendment).text();
            change.replace(
                    amendment
                            .withText(unchanged.hash(), unchanged)
                            .withState(AmendmentState.WITHDRAWN));
        }
    }

    /** Applies the chair's decision. Repeating it changes nothing. */
    public void decide(UUID id, AmendmentDecisionRequest request, Participant by) {
        by.requireChair(change.meeting());
        change.requireLive();
        MeetingAmendment amendment = find(id);
        MeetingRefusals.requireTextUnchanged(
                amendment.text(), MeetingRefusals.required("textHash", request.textHash()));
        AmendmentState next =
                switch (MeetingRefusals.required("decision", request.decision())) {
                    case ADMIT -> AmendmentState.ADMITTED;
                    case REFUSE -> AmendmentState.REFUSED;
                    case ADOPT -> AmendmentState.ADOPTED;
                };
        if (amendment.state() == next) {
            return;
        }
        requireOpen(amendment.state().waits());
        if (next == AmendmentState.REFUSED) {
            change.replace(amendment.refused(MeetingRefusals.reason(request.reason())));
        } else if (next == AmendmentState.ADOPTED) {
            requireAdoptable(amendment);
            adopt(amendment, by.id());
        } else {
            requireCurrent(amendment);
            change.replace(amendment.withState(next));
        }
    }

    /**
     * Requires that an amendment can be put to the vote: it is admitted, or a vote has rejected it.
     */
    public void requireVotable(MeetingAmendment amendment) {
        AmendmentState state = amendment.state();
        MeetingRefusals.require(
                state != AmendmentState.PROPOSED,
                ProposalProblem.AMENDMENT_UNDECIDED,
                "Admit the amendment first.");
        requireOpen(state.waits() || state == AmendmentState.REJECTED);
        requireAdoptable(amendment);
    }

    /** Applies the outcome of an amendment's vote. It stays admitted if the vote does not count. */
    public void applyVoteOutcome(MeetingAmendment amendment, MeetingVote vote) {
        if (ProposalOutcome.SUCCEEDED.name().equals(vote.outcome())) {
            adopt(amendment, null);
        } else {
            change.replace(
                    amendment.withState(
                            vote.countsForNothing()
                                    ? AmendmentState.ADMITTED
                                    : AmendmentState.REJECTED));
        }
    }

    private void adopt(MeetingAmendment amendment, @Nullable UUID by) {
        MeetingItem item = itemOf(amendment);
        change.replace(item.amendedTo(amendment.text()));
        item.amendments().stream()
                .filter(other -> other.state().waits())
                .forEach(other -> change.replace(other.withState(AmendmentState.OUTDATED)));
        change.replace(amendment.withState(AmendmentState.ADOPTED));
        change.addStep(StepKind.AMENDED, by, amendment.id());
    }

    private void requireAdoptable(MeetingAmendment amendment) {
        new MeetingStepCheck(change.meeting()).requireMayAmend(itemOf(amendment));
        requireCurrent(amendment);
    }

    private void requireCurrent(MeetingAmendment amendment) {
        MeetingRefusals.require(
                amendment.baseHash().equals(itemOf(amendment).text().hash()),
                ProposalProblem.TEXT_CHANGED,
                amendment.votes().isEmpty()
                        ? "The item's text has changed. This amendment must be reworded."
                        : "The item's text has changed, and this amendment stays as it was put to the vote. Enter a new one.");
    }

    /** Allows the mover, chair or secretary; after the meeting's end, only the last two. */
    private void requireMover(UUID moverId, Participant by) {
        change.requireLive();
        if (!by.leads(change.meeting())) {
            MeetingRefusals.require(
                    moverId.equals(by.id()),
                    PlatformProblem.FORBIDDEN,
                    "Only its mover, the chair and the secretary may write an amendment.");
            change.requireState(MeetingState.NOTICED);
        }
    }

    private void requireWithinLimits(Participant by) {
        Meeting meeting = change.meeting();
        MeetingLimits.AgendaSizeLimit room =
                by.leads(meeting)
                        ? MeetingLimits.AgendaSizeLimit.OFFICERS
                        : MeetingLimits.AgendaSizeLimit.MEMBERS;
        room.require(meeting.items());
    }

    private static void requireUnvoted(MeetingItem item) {
        MeetingRefusals.require(
                item.votes().stream().allMatch(MeetingVote::countsForNothing),
                ProposalProblem.ITEM_VOTED,
                "The item has been put to the vote, so its text no longer changes.");
    }

    private static void requireOpen(boolean isOpen) {
        MeetingRefusals.require(
                isOpen,
                ProposalProblem.AMENDMENT_DECIDED,
                "The amendment was decided, withdrawn or put to the vote.");
    }

    private MeetingAmendment find(UUID id) {
        return change.meeting()
                .amendment(id)
                .orElseThrow(() ->
                        PlatformProblem.NOT_FOUND.exception(
                                "The meeting has no amendment " + id + "."));
    }

    private MeetingItem itemOf(MeetingAmendment amendment) {
        return change.meeting().itemOf(amendment.id()).orElseThrow();
    }
}
