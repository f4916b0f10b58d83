package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Turns the steps of a meeting into records of the public log. */
record StepRecords(Meeting meeting) {
    /**
     * The records of all steps but the first {@code logged}. The minutes are logged with their
     * journal, not here.
     */
    List<VoteRecord> after(int logged) {
        return meeting.steps().stream().skip(logged).flatMap(this::records).toList();
    }

    private Stream<VoteRecord> records(MeetingStep step) {
        return switch (step.kind()) {
            case NOTICE -> Stream.of(notice(step), officers(step));
            case OFFICERS -> Stream.of(officers(step));
            case AMENDED -> Stream.of(amended(step));
            case OPENED -> Stream.of(opened(Objects.requireNonNull(step.subjectId())));
            case ITEM_ADDED, EXTENDED, ENDED, FINISHED, CANCELED, RESUMED, CORRECTED, ADDENDUM ->
                    Stream.empty();
        };
    }

    private VoteRecord notice(MeetingStep step) {
        MeetingDetails details = meeting.details();
        String joining = details.joining();
        return MeetingRecords.notice(
                        meeting.id(),
                        meeting.spaceId(),
                        details.title(),
                        details.form().name(),
                        step.at(),
                        details.proxyLimit(),
                        details.paper(),
                        meeting.items().stream()
                                .filter(MeetingItem::inNotice)
                                .map(StepRecords::item)
                                .toList())
                .with("startsAt", details.startsAt())
                .with("endsAt", meeting.noticedEndsAt())
                .with("place", details.place())
                .with("howToJoinHash", joining == null ? null : Sha256.hex(joining));
    }

    private static MeetingRecords.Item item(MeetingItem item) {
        MeetingText text = item.firstText();
        var voting = item.voting();
        return new MeetingRecords.Item(
                item.id(),
                text.title(),
                voting == null ? null : text.hash(),
                text.choices(),
                voting == null ? null : voting.rulesHash());
    }

    private VoteRecord officers(MeetingStep step) {
        MeetingOfficers officers = Objects.requireNonNull(step.officers());
        return MeetingRecords.officers(
                meeting.id(), officers.chairId(), officers.secretaryId(), officers.tellerIds());
    }

    private VoteRecord amended(MeetingStep step) {
        MeetingAmendment adopted =
                meeting.amendment(Objects.requireNonNull(step.subjectId())).orElseThrow();
        return MeetingRecords.amended(
                meeting.id(),
                meeting.itemOf(adopted.id()).orElseThrow().id(),
                adopted.baseHash(),
                adopted.text().hash(),
                step.by() == null ? adopted.votes().getLast().proposalId() : null,
                step.by());
    }

    private VoteRecord opened(UUID voteId) {
        PlacedVote placed =
                PlacedVote.allOf(meeting).stream()
                        .filter(one -> one.id().equals(voteId))
                        .findFirst()
                        .orElseThrow();
        UUID itemId = placed.item().id();
        MeetingAmendment amendment = placed.amendment();
        if (amendment != null) {
            return MeetingRecords.openedAmendment(
                    meeting.id(), itemId, voteId, amendment.baseHash(), amendment.text().choices());
        }
        return firstRound(placed)
                .map(first ->
                        MeetingRecords.openedSecondRound(
                                meeting.id(), itemId, voteId, first.proposalId()))
                .orElseGet(() -> MeetingRecords.opened(meeting.id(), itemId, voteId));
    }

    /** The vote that has led to a second round, also if that round is repeated. */
    private static Optional<MeetingVote> firstRound(PlacedVote placed) {
        if (placed.vote().kind() != MeetingVote.VoteKind.SECOND_ROUND) {
            return Optional.empty();
        }
        List<MeetingVote> votes = placed.item().votes();
        return votes.subList(0, votes.indexOf(placed.vote())).reversed().stream()
                .filter(vote -> vote.kind() != MeetingVote.VoteKind.SECOND_ROUND)
                .findFirst();
    }
}
