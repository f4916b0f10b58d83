package com.rechain.dao.voting.box.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingAmendment;
import com.rechain.dao.platform.domain.meeting.MeetingNotice;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns a meeting's steps (notice, amendments, opened votes…) into records of the public log. */
public record MeetingStepRecords(Meeting meeting) {
    /**
     * The records of all steps but the first {@code logged}. The minutes are logged with their
     * journal, not here.
     */
    List<VoteRecord> after(int logged) {
        return IntStream.range(logged, meeting.steps().size())
                .boxed()
                .flatMap(this::records)
                .toList();
    }

    /**
     * The id under which a meeting's addenda are logged. Under the meeting's own id, each addendum
     * would make previously downloaded archives look incomplete.
     */
    public static UUID addendaId(UUID meetingId) {
        return UUID.nameUUIDFromBytes((meetingId + " addenda").getBytes(StandardCharsets.UTF_8));
    }

    private Stream<VoteRecord> records(int index) {
        MeetingStep step = meeting.steps().get(index);
        return switch (step.kind()) {
            case NOTICE -> Stream.of(notice(index), officers(step));
            case CORRECTED ->
                    Stream.of(
                            notice(index)
                                    .with("correctedBy", step.by())
                                    .with("reason", step.text()));
            case OFFICERS -> Stream.of(officers(step));
            case AMENDED -> Stream.of(amended(step));
            case OPENED -> Stream.of(opened(Objects.requireNonNull(step.subjectId())));
            case ADDENDUM -> Stream.of(addendum(step));
            case ITEM_ADDED, EXTENDED, ENDED, RESUMED, FINISHED, CANCELED -> Stream.empty();
        };
    }

    private VoteRecord notice(int index) {
        MeetingNotice notice = meeting.noticeAfter(index);
        return MeetingRecords.notice(
                        meeting.id(),
                        meeting.spaceId(),
                        notice.title(),
                        notice.form().name(),
                        meeting.steps().get(index).at(),
                        notice.proxyLimit(),
                        notice.paper(),
                        notice.items().stream().map(MeetingStepRecords::item).toList())
                .with("startsAt", notice.startsAt())
                .with("endsAt", notice.endsAt())
                .with("place", notice.place())
                .with("howToJoinHash", notice.joiningHash());
    }

    private static MeetingRecords.Item item(MeetingNotice.NoticedItem item) {
        return new MeetingRecords.Item(
                item.id(), item.title(), item.textHash(), item.choices(), item.rulesHash());
    }

    private VoteRecord addendum(MeetingStep step) {
        return new VoteRecord(VoteRecord.Kind.MINUTES, addendaId(meeting.id()))
                .with("meetingId", meeting.id())
                .with("addendum", step.text())
                .with("by", step.by())
                .with("at", step.at());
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
        AgendaVote placed =
                AgendaVote.allOf(meeting).stream()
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

    /** The first round of a second round, skipping canceled votes and repeated second rounds. */
    private static Optional<MeetingVote> firstRound(AgendaVote placed) {
        if (placed.vote().kind() != MeetingVote.VoteKind.SECOND_ROUND) {
            return Optional.empty();
        }
        List<MeetingVote> votes = placed.item().votes();
        return votes.subList(0, votes.indexOf(placed.vote())).reversed().stream()
                .filter(vote -> vote.kind() != MeetingVote.VoteKind.SECOND_ROUND)
                .filter(vote -> !MeetingVote.CANCELED.equals(vote.outcome()))
                .findFirst();
    }
}
