package com.rechain.dao.proposal.meeting.vote;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment.AmendmentState;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingMotion;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.meeting.MeetingStep.StepKind;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.domain.meeting.MeetingVote.VoteKind;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi.Opening;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingStepCheck;
import com.rechain.dao.proposal.meeting.Motions;
import com.rechain.dao.proposal.meeting.Participant;
import com.rechain.dao.proposal.meeting.amendment.Amendments;
import com.rechain.dao.proposal.proposal.Cancellation;
import com.rechain.dao.proposal.proposal.content.FollowUpContent;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.proposal.proposal.lifecycle.meeting.MeetingVoteEnded;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds votes to a meeting's agenda if its rules of order allow them, and records their outcomes. A
 * vote's "subject" is an agenda item or an amendment.
 */
public final class AgendaVoting {

    /** How long a vote lasts if the chair does not close it. */
    private static final Duration MAX_VOTE_DURATION = Duration.ofHours(2);

    private final MeetingChange change;

    public AgendaVoting(MeetingChange change) {
        this.change = change;
    }

    /** A vote that was just added to the agenda, and whose proposal must be published. */
    public record NewVote(UUID proposalId, Wording wording, MeetingPart part) {}

    /** The votes on an item or an amendment. */
    static List<MeetingVote> votesOn(Meeting meeting, UUID subjectId) {
        return meeting.item(subjectId)
                .filter(item -> item.voting() != null)
                .map(MeetingItem::votes)
                .or(() -> meeting.amendment(subjectId).map(MeetingAmendment::votes))
                .orElseThrow(() ->
                        MeetingRefusals.invalid(
                                "subjectId",
                                "agenda",
                                "The agenda has no motion, election or amendment with this id."));
    }

    /** Opens a vote in a live meeting; empty if the subject's last vote has no outcome yet. */
    public Optional<NewVote> open(Opening opening) {
        VoteOpeningCheck check = new VoteOpeningCheck(change, opening);
        check.requireAllowed();
        Meeting meeting = change.meeting();
        List<MeetingVote> earlier = votesOn(meeting, opening.subjectId());
        if (!earlier.isEmpty() && earlier.getLast().outcome() == null) {
            check.requireSameAsRunning(earlier.getLast());
            return Optional.empty();
        }
        check.requireNoNewVote();
        check.requireInOrder();
        MeetingLimits.requireAtMost(MeetingLimits.VOTES, meeting.votes().size() + 1, "votes");
        VoteKind kind = kind(opening.kind(), earlier);
        if (kind == VoteKind.AGAIN && !earlier.stream().allMatch(MeetingVote::countsForNothing)) {
            Participant.signedIn(opening.by()).requireChair(meeting);
        }
        MeetingMotion motion =
                kind == VoteKind.SECOND_ROUND ? secondRound(earlier) : motion(opening.subjectId());
        // Check that the officer saw the current text: it can change until a vote has counted.
        if (kind == VoteKind.FIRST
                || (opening.textHash() != null
                        && earlier.stream().allMatch(MeetingVote::countsForNothing))) {
            MeetingRefusals.requireTextUnchanged(
                    motion.text(), MeetingRefusals.required("textHash", opening.textHash()));
        }
        MeetingItem item = meeting.itemOf(opening.subjectId()).orElseThrow();
        if (item.withdrawn().containsAll(opening.withdrawn())) {
            change.keepTextVersion();
        }
        change.replace(item.withWithdrawn(opening.withdrawn()));
        return Optional.of(add(opening, kind, motion));
    }

    /** Opens every item of a postal meeting. */
    List<NewVote> openAll(UUID by) {
        List<NewVote> opened = new ArrayList<>();
        for (MeetingItem item : change.meeting().items()) {
            if (item.voting() != null) {
                opened.add(
                        add(
                                new Opening(
                                        by,
                                        item.id(),
                                        null,
                                        VoteKind.FIRST,
                                        item.excluded(),
                                        null,
                                        0,
                                        List.of()),
                                VoteKind.FIRST,
                                motion(item.id())));
            }
        }
        return opened;
    }

    /** Records the outcome of a vote. Only the first report counts. */
    public void recordEnd(MeetingVoteEnded ended) {
        Optional<MeetingVote> open =
                change.meeting().vote(ended.proposalId()).filter(vote -> vote.outcome() == null);
        if (open.isEmpty()) {
            return;
        }
        MeetingVote decided =
                switch (ended.end()) {
                    case MeetingVoteEnded.Canceled(Cancellation why) ->
                            open.get().canceled(why.by(), why.reason());
                    case MeetingVoteEnded.Empty(String outcome) ->
                            open.get().endedWithoutBallots(outcome);
                    case MeetingVoteEnded.Decided result ->
                            open.get()
                                    .decided(
                                            result.outcome(),
                                            roundAfter(open.get(), result.secondRound()),
                                            result.winners());
                };
        change.replace(decided);
        Optional<MeetingAmendment> amendment =
                change.meeting().itemOf(ended.proposalId()).orElseThrow().amendments().stream()
                        .filter(any -> any.votes().contains(decided))
                        .findFirst();
        if (amendment.isPresent()) {
            new Amendments(change).applyVoteOutcome(amendment.get(), decided);
        } else if (decided.secondRound() == null
                && decided.winners().isEmpty()
                && !decided.countsForNothing()) {
            change.keepTextVersion();
        }
    }

    private @Nullable MeetingMotion roundAfter(MeetingVote vote, @Nullable Wording second) {
        if (second == null || change.isPostal() || vote.kind() == VoteKind.SECOND_ROUND) {
            return null;
        }
        MeetingText text = change.meeting().itemOf(vote.proposalId()).orElseThrow().text();
        return new MeetingMotion(
                Motions.text(text.title(), text.body(), second.choices()),
                Motions.frozen(VotingSystems.rulesOf(second)));
    }

    /** Determines the kind of the new vote. A repeat of a second round is a second round too. */
    private static VoteKind kind(VoteKind requested, List<MeetingVote> earlier) {
        MeetingVote last = earlier.isEmpty() ? null : earlier.getLast();
        if (requested == VoteKind.SECOND_ROUND) {
            MeetingRefusals.require(
                    withResult(earlier).limit(1).anyMatch(vote -> vote.secondRound() != null),
                    ProposalProblem.NO_SECOND_ROUND,
                    "The last vote has left no tie and no seat that its rules fill by a second round.");
            return requested;
        }
        if (last == null) {
            return VoteKind.FIRST;
        }
        MeetingRefusals.require(
                requested == VoteKind.AGAIN || last.countsForNothing(),
                ProposalProblem.ITEM_VOTED,
                "It has been voted on. To repeat the vote, send the kind AGAIN.");
        return last.kind() == VoteKind.SECOND_ROUND ? VoteKind.SECOND_ROUND : VoteKind.AGAIN;
    }

    /** The motion for the second round, from the latest vote that was not a second round. */
    private static MeetingMotion secondRound(List<MeetingVote> earlier) {
        return withResult(earlier)
                .filter(vote -> vote.kind() != VoteKind.SECOND_ROUND)
                .findFirst()
                .map(MeetingVote::secondRound)
                .orElseThrow();
    }

    /** The votes that were not canceled, latest first, so a canceled repeat changes nothing. */
    private static Stream<MeetingVote> withResult(List<MeetingVote> votes) {
        return votes.reversed().stream()
                .filter(vote -> !MeetingVote.CANCELED.equals(vote.outcome()));
    }

    private MeetingMotion motion(UUID subjectId) {
        MeetingAmendment amendment = change.meeting().amendment(subjectId).orElse(null);
        if (amendment != null) {
            new Amendments(change).requireVotable(amendment);
            return new MeetingMotion(amendment.text(), amendment.voting());
        }
        MeetingItem item = change.meeting().item(subjectId).orElseThrow();
        MeetingRefusals.require(
                item.amendments().stream()
                        .map(MeetingAmendment::state)
                        .noneMatch(state -> state.waits() || state == AmendmentState.VOTING),
                ProposalProblem.AMENDMENT_UNDECIDED,
                "An amendment of this item is not decided yet. Decide it first.");
        return new MeetingMotion(item.text(), Objects.requireNonNull(item.voting()));
    }

    private NewVote add(Opening opening, VoteKind kind, MeetingMotion motion) {
        Meeting meeting = change.meeting();
        MeetingItem item = meeting.itemOf(opening.subjectId()).orElseThrow();
        MeetingAmendment amendment = meeting.amendment(opening.subjectId()).orElse(null);
        Instant heldAt = opening.heldAt();
        MeetingText text = motion.text();
        MeetingVote vote =
                MeetingVote.opened(
                        Ids.next(), kind, text.hash(), change.now(), heldAt, opening.excluded());
        new MeetingStepCheck(meeting).requireMayOpenVote(item, vote, amendment != null);
        if (amendment == null) {
            change.replace(item.withVotes(MeetingChange.appended(item.votes(), vote)));
        } else {
            change.replace(
                    amendment
                            .withState(AmendmentState.VOTING)
                            .withVotes(MeetingChange.appended(amendment.votes(), vote)));
            text = Motions.text(text.title(), text.body(), ContentCheck.BASIC_CHOICES);
        }
        change.addStep(StepKind.OPENED, opening.by(), vote.proposalId());
        MeetingPart part =
                new MeetingPart(
                        meeting.id(),
                        item.id(),
                        amendment == null ? null : amendment.id(),
                        kind,
                        meeting.details().form(),
                        item.inNotice(),
                        heldAt,
                        vote.excluded(),
                        meeting.details().title(),
                        amendment == null
                                ? FollowUpContent.withdrawnAmong(text.choices(), item.withdrawn())
                                : List.of(),
                        meeting.isRehearsal());
        return new NewVote(
                vote.proposalId(), scheduled(Motions.wording(text, motion.voting()), heldAt), part);
    }

    private Wording scheduled(Wording wording, @Nullable Instant heldAt) {
        if (heldAt != null) {
            return wording.during(heldAt, heldAt.plus(1, ChronoUnit.MICROS));
        }
        MeetingDetails details = change.meeting().details();
        return change.isPostal()
                ? wording.during(details.startsAt(), details.endsAt())
                : wording.during(change.now(), change.now().plus(MAX_VOTE_DURATION));
    }
}
