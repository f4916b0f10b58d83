package com.rechain.dao.voting.box.meeting;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.json.StrictJson;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeetingStepRecordsTest {
    @Test
    void aSecondRoundAndItsRepetitionNameTheLastFirstRound() {
        List<MeetingVote> votes =
                Stream.of("FIRST", "AGAIN", "SECOND_ROUND", "SECOND_ROUND")
                        .map(kind ->
                                new MeetingVote(
                                        Ids.next(),
                                        MeetingVote.VoteKind.valueOf(kind),
                                        "",
                                        Instant.EPOCH,
                                        null,
                                        List.of(),
                                        "TIED",
                                        null,
                                        "",
                                        null,
                                        null,
                                        false,
                                        List.of()))
                        .toList();
        List<MeetingStep> steps =
                votes.stream()
                        .map(vote ->
                                new MeetingStep(
                                        MeetingStep.StepKind.OPENED,
                                        Instant.EPOCH,
                                        null,
                                        vote.proposalId(),
                                        null))
                        .toList();
        MeetingItem item =
                new MeetingItem(
                        Ids.next(),
                        null,
                        null,
                        null,
                        true,
                        "",
                        List.of(),
                        votes,
                        null,
                        List.of(),
                        List.of());
        Meeting meeting =
                new Meeting(
                        Ids.next(),
                        Ids.next(),
                        MeetingState.NOTICED,
                        null,
                        null,
                        List.of(item),
                        steps,
                        "",
                        null,
                        null,
                        0,
                        null,
                        1,
                        1,
                        null);
        String again = votes.get(1).proposalId().toString();

        assertThat(new MeetingStepRecords(meeting).after(1))
                .extracting(opened ->
                        StrictJson.parse(opened.canonical(""))
                                .orElseThrow()
                                .path("secondRoundOf")
                                .asText())
                .containsExactly("", again, again);
    }
}
