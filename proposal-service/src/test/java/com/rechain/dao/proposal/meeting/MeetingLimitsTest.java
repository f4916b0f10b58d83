package com.rechain.dao.proposal.meeting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingDetails;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingOfficers;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingVote.VoteKind;
import com.rechain.dao.platform.domain.proposalservice.MeetingsApi.Opening;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.proposal.meeting.amendment.AmendmentRequest;
import com.rechain.dao.proposal.meeting.amendment.Amendments;
import com.rechain.dao.proposal.meeting.vote.AgendaVoting;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.proposal.proposal.lifecycle.meeting.MeetingVoteEnded;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A meeting takes votes and amendments up to its limits, and names the one that is reached. */
class MeetingLimitsTest {
    private static final Instant NOW = Instant.parse("2027-03-04T18:00:00Z");
    private static final UUID CHAIR = UUID.randomUUID();
    private static final MeetingItem FEE =
            new MeetingItem(
                    UUID.randomUUID(),
                    Motions.text("The fee", "60", ContentCheck.BASIC_CHOICES),
                    null,
                    Motions.frozen(Rules.defaultsFor(SystemName.BASIC)),
                    true,
                    "",
                    List.of(),
                    List.of(),
                    null,
                    List.of(),
                    List.of());

    private final MeetingChange change = new MeetingChange(noticed(), NOW);

    @Test
    void aMeetingHasUpTo200Votes() {
        assertFullAfter(200, () -> vote(VoteKind.AGAIN), "201 votes");
    }

    @Test
    void membersPropose100AmendmentsAndOfficers50More() {
        assertFullAfter(100, () -> amend(UUID.randomUUID(), "50"), "101 amendments");
        // Without a transaction, the refused amendment stays.
        assertFullAfter(49, () -> amend(CHAIR, "50"), "151 amendments");
    }

    @Test
    void longAmendmentsOfMembersLeaveRoomForOfficers() {
        String body = "x".repeat(49_000);

        assertFullAfter(12, () -> amend(UUID.randomUUID(), body), "at most 600000");
        assertFullAfter(7, () -> amend(CHAIR, body), "at most 1000000");
    }

    @Test
    void aSecondRoundIsTheLast() {
        vote(VoteKind.FIRST);
        vote(VoteKind.SECOND_ROUND);

        assertThat(change.meeting().votes().getLast().secondRound()).isNull();
    }

    @Test
    void theOrderOfTheVerifiersRefusesAnAmendmentAfterTheVote() {
        new MeetingStepCheck(change.meeting()).requireMayAmend(FEE);
        vote(VoteKind.FIRST);

        assertThatThrownBy(() -> new MeetingStepCheck(change.meeting()).requireMayAmend(FEE))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> assertThat(refusal.problem().code()).isEqualTo("item-voted"));
    }

    /** Holds a vote whose result calls for a second round. */
    private void vote(VoteKind kind) {
        AgendaVoting order = new AgendaVoting(change);
        Opening opening =
                new Opening(
                        CHAIR,
                        FEE.id(),
                        FEE.text().hash(),
                        kind,
                        List.of(),
                        null,
                        change.meeting().votes().size(),
                        List.of());
        UUID vote = order.open(opening).orElseThrow().proposalId();
        order.recordEnd(
                new MeetingVoteEnded(
                        vote,
                        new MeetingVoteEnded.Decided(
                                "TIED", List.of(), Motions.wording(FEE.text(), FEE.voting()))));
    }

    private void amend(UUID mover, String body) {
        new Amendments(change)
                .propose(
                        new AmendmentRequest(
                                FEE.id(), FEE.text().hash(), null, body, null, null, null),
                        Participant.signedIn(mover));
    }

    private static void assertFullAfter(int times, Runnable act, String detail) {
        for (int i = 0; i < times; i++) {
            act.run();
        }
        assertThatThrownBy(act::run)
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refusal -> {
                            assertThat(refusal.problem().code()).isEqualTo("meeting-full");
                            assertThat(refusal.problem().detail()).contains(detail);
                        });
    }

    private static Meeting noticed() {
        return new Meeting(
                UUID.randomUUID(),
                UUID.randomUUID(),
                MeetingState.NOTICED,
                new MeetingDetails(
                        "AGM",
                        MeetingForm.HALL,
                        NOW,
                        NOW,
                        null,
                        null,
                        null,
                        false,
                        null,
                        null,
                        null),
                new MeetingOfficers(CHAIR, CHAIR, List.of()),
                List.of(FEE),
                List.of(),
                "",
                null,
                null,
                0,
                null,
                1,
                1,
                null);
    }
}
