package com.rechain.dao.voting.meeting.desk.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingCorrection;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingOrigin;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.box.meeting.NoticeJournalEntries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** A meeting in memory, to whose journal a test applies requests. */
abstract class DeskScenario {
    static final Instant NOTICED = Instant.parse("2027-03-01T09:00:00Z");
    static final Instant START = Instant.parse("2027-04-01T19:00:00Z");
    static final UUID CHAIR = new UUID(0, 1);
    static final UUID SECRETARY = new UUID(0, 2);
    static final UUID ADA = new UUID(0, 3);
    static final UUID GUS = new UUID(0, 4);
    static final UUID HANA = new UUID(0, 5);

    final List<MeetingVote> votes = new ArrayList<>();
    final Map<UUID, Instant> ends = new HashMap<>();
    CheckInDeskState desk = CheckInDeskState.EMPTY;
    MeetingForm form = MeetingForm.HYBRID;
    MeetingState state = MeetingState.NOTICED;
    Instant now = START.plusSeconds(3_600);
    final List<MeetingStep> steps =
            new ArrayList<>(
                    List.of(
                            new MeetingStep(
                                    MeetingStep.StepKind.NOTICE, NOTICED, CHAIR, null, null)));
    Integer limit = 1;
    MeetingOrigin origin;

    /** Adds a vote that has ended. Its times are in seconds from the start. */
    void aVote(int from, int to) {
        UUID id = Ids.next();
        votes.add(
                new MeetingVote(
                        id,
                        MeetingVote.VoteKind.FIRST,
                        "",
                        START.plusSeconds(from),
                        null,
                        List.of(),
                        null,
                        null,
                        "",
                        null,
                        null,
                        false,
                        List.of()));
        ends.put(id, START.plusSeconds(to));
    }

    List<?> attendanceAndProxies() {
        return votes.stream()
                .map(vote ->
                        List.of(
                                desk.journal()
                                        .inDuring(vote.openedAt(), ends.get(vote.proposalId())),
                                desk.journal().proxiesAt(vote.openedAt())))
                .toList();
    }

    List<String> as(UUID by, Consumer<JournalChange> act) {
        return apply(by, null, act);
    }

    List<String> at(Instant heldAt, Consumer<JournalChange> act) {
        return apply(SECRETARY, heldAt, act);
    }

    /** Applies a request, and returns the kinds of its entries. */
    List<String> apply(UUID by, Instant heldAt, Consumer<JournalChange> act) {
        now = now.plusSeconds(1);
        JournalChange change = new JournalChange(floor(), by, now, heldAt, ends);
        act.accept(change);
        desk = desk.with(change.entries());
        return change.entries().stream().map(entry -> entry.line().kind().name()).toList();
    }

    void postpone() {
        now = now.plusSeconds(1);
        MeetingCorrection correction =
                new MeetingCorrection(
                        List.of(MeetingCorrection.CorrectedPart.START), List.of(), null);
        steps.add(
                new MeetingStep(
                        MeetingStep.StepKind.CORRECTED, now, CHAIR, null, null, "", correction));
        desk = desk.with(NoticeJournalEntries.postponed(desk, steps.getLast()));
    }

    MeetingFloorState floor() {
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
                        state,
                        new MeetingDetails(
                                "A meeting",
                                form,
                                START,
                                START,
                                null,
                                null,
                                limit,
                                true,
                                null,
                                null,
                                null),
                        new MeetingOfficers(CHAIR, SECRETARY, List.of()),
                        List.of(item),
                        steps,
                        "",
                        null,
                        START,
                        0,
                        null,
                        1,
                        1,
                        origin);
        return new MeetingFloorState(meeting, null, desk);
    }

    static void assertRefused(String code, Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo(code));
    }
}
