package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.meeting.request.FieldProblems;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a meeting accepts check-ins or proxies at this time, and throws a problem if not.
 *
 * @param heldAt when it happened, if the entry is backdated
 */
record JournalTimeCheck(MeetingFloorState floor, Instant now, @Nullable Instant heldAt) {
    void requireLiveMeeting() {
        if (floor.isPostal()) {
            throw floor.refusal("A postal meeting records no attendance.");
        }
        requireOpen();
        Instant postponedAt = floor.postponedAt();
        if (heldAt != null && heldAt.isBefore(postponedAt)) {
            throw FieldProblems.of(
                    "heldAt",
                    "held-at",
                    "Send a time between the postponement, at %s, and now.".formatted(postponedAt));
        }
    }

    void requireOpen() {
        requireNotOver();
        if (heldAt == null && floor.meeting().state() == MeetingState.ENDED) {
            throw floor.refusal(
                    "The meeting has ended. Officers can still enter what happened, with heldAt.");
        }
        Instant noticedAt = floor.meeting().step(MeetingStep.StepKind.NOTICE).orElseThrow().at();
        if (heldAt != null && (heldAt.isBefore(noticedAt) || heldAt.isAfter(now))) {
            throw FieldProblems.of(
                    "heldAt",
                    "held-at",
                    "Send a time between the notice, at %s, and now.".formatted(noticedAt));
        }
    }

    void requireNotOver() {
        if (floor.isOver()) {
            throw floor.refusal("The minutes are finished, or the meeting was called off.");
        }
        if (floor.isPostal() && !now.isBefore(floor.meeting().details().startsAt())) {
            throw floor.refusal(
                    "The proxies of a postal meeting are frozen at its start. An own ballot still takes one back. If paper is allowed, a later holder hands in the giver's paper ballot.");
        }
    }
}
