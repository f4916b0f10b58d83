package com.rechain.dao.voting.meeting.desk.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.meeting.desk.journal.UncountedProxy.Cause;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JournalChangeTest extends DeskScenario {
    @Test
    void aRepeatedRequestAddsNothing() {
        for (Consumer<JournalChange> act :
                List.<Consumer<JournalChange>>of(
                        change -> change.checkIn(GUS),
                        change -> change.checkOut(GUS),
                        change -> change.giveProxy(GUS, ADA),
                        change -> change.endProxy(GUS))) {
            assertThat(as(SECRETARY, act)).hasSize(1);
            assertThat(as(SECRETARY, act)).isEmpty();
        }
    }

    @Test
    void aProxyChecksItsGiverOutAndAnArrivalEndsIt() {
        as(GUS, JournalChange::join);

        assertThat(as(GUS, change -> change.giveProxy(GUS, ADA))).containsExactly("OUT", "PROXY");
        assertThat(as(GUS, JournalChange::join)).containsExactly("PROXY_ENDED", "IN");
        assertThat(desk.proxies()).isEmpty();
    }

    @Test
    void aWaitingProxyCountsOnlyForTheLimitAtTheDesk() {
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));

        assertThat(desk.journal().lines()).isEmpty();
        assertRefused("proxy-limit", () -> as(SECRETARY, change -> change.giveProxy(HANA, ADA)));
        assertThat(as(CHAIR, change -> change.confirm(1))).containsExactly("PROXY");
        assertThat(as(CHAIR, change -> change.confirm(1))).isEmpty();
        assertThat(desk.proxyHolders()).isEqualTo(Map.of(GUS, ADA));
    }

    @Test
    void oneOfficerCannotBlockTheOwnProxyOfAMember() {
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));

        assertThat(as(HANA, change -> change.giveProxy(HANA, ADA))).containsExactly("PROXY");
        assertRefused("proxy-limit", () -> as(CHAIR, change -> change.confirm(1)));
    }

    @Test
    void aConfirmationIsOnlyForTheProxyThatTheOfficerSaw() {
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));
        as(SECRETARY, change -> change.giveProxy(GUS, HANA));
        assertRefused("proxy-changed", () -> as(CHAIR, change -> change.confirm(1)));

        as(GUS, JournalChange::join);
        assertRefused("proxy-changed", () -> as(CHAIR, change -> change.confirm(2)));
        assertRefused("proxy-changed", () -> as(CHAIR, change -> change.confirm(99)));
    }

    @Test
    void aHolderIsAnotherMemberWhoHasKeptTheirOwnVote() {
        as(GUS, change -> change.giveProxy(GUS, ADA));

        assertRefused("proxy-chain", () -> as(HANA, change -> change.giveProxy(HANA, GUS)));
        assertRefused("malformed-request", () -> as(HANA, change -> change.giveProxy(HANA, HANA)));
    }

    @Test
    void aHolderHandsNoProxyOnInAnyOrder() {
        as(GUS, change -> change.giveProxy(GUS, ADA));
        assertRefused("proxy-chain", () -> as(ADA, change -> change.giveProxy(ADA, HANA)));
        assertRefused("proxy-chain", () -> at(START, change -> change.giveProxy(ADA, HANA)));

        as(SECRETARY, change -> change.endProxy(GUS));
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));
        assertThat(as(ADA, change -> change.giveProxy(ADA, HANA))).containsExactly("PROXY");
        assertRefused("proxy-chain", () -> as(CHAIR, change -> change.confirm(3)));
    }

    @Test
    void anArrivalForAnEarlierTimeEndsWithALaterProxy() {
        as(GUS, change -> change.giveProxy(GUS, ADA));

        assertThat(at(START, change -> change.checkIn(GUS))).containsExactly("IN", "OUT");
        assertThat(desk.present()).isEmpty();
    }

    @Test
    void aGiverLearnsWhyTheProxyDoesNotCount() {
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));
        assertThat(cause(GUS, ADA)).contains(Cause.UNCONFIRMED);
        as(CHAIR, change -> change.confirm(1));
        assertThat(cause(GUS, ADA)).contains(Cause.HOLDER_NOT_IN);
        as(ADA, JournalChange::join);
        assertThat(cause(GUS, ADA)).isEmpty();
        assertThat(cause(GUS)).contains(Cause.HOLDER_NO_MEMBER);
        aVote(60, 120);
        assertThat(cause(GUS, ADA)).contains(Cause.GIVEN_DURING_VOTE);
        as(ADA, change -> change.checkOut(ADA));
        assertThat(cause(GUS, ADA)).contains(Cause.HOLDER_LEFT);
        assertThat(desk.lastEntryByBucket().get(CheckInDeskState.bucketOf(GUS)))
                .isEqualTo(desk.size());
    }

    @Test
    void aProxyThatIsEnteredAfterwardsMustFitBesideLaterOnes() {
        as(GUS, change -> change.giveProxy(GUS, ADA));
        assertRefused("proxy-limit", () -> at(START, change -> change.giveProxy(HANA, ADA)));

        at(START.plusSeconds(60), change -> change.checkIn(HANA));
        assertThat(at(START, change -> change.giveProxy(HANA, ADA))).containsExactly("PROXY");
    }

    @Test
    void thePrintedListIsEnteredAfterTheEndUntilTheMinutesAreFinished() {
        state = MeetingState.ENDED;
        at(START, change -> change.giveProxy(GUS, ADA));
        at(START.plusSeconds(60), change -> change.checkIn(GUS));
        as(CHAIR, change -> change.confirm(1));

        assertThat(desk.journal().proxiesAt(START)).isEqualTo(Map.of(GUS, ADA));
        assertThat(desk.proxies()).isEmpty();
        assertRefused("meeting-state", () -> as(SECRETARY, change -> change.checkIn(ADA)));
        assertRefused(
                "malformed-request",
                () -> at(NOTICED.minusSeconds(1), change -> change.checkIn(ADA)));
        assertRefused(
                "malformed-request", () -> at(now.plusSeconds(9), change -> change.checkIn(ADA)));
        state = MeetingState.FINISHED;
        assertRefused("meeting-state", () -> at(START, change -> change.checkIn(ADA)));
    }

    @Test
    void membersJoinNeitherAHallNorHoursAhead() {
        form = MeetingForm.HALL;
        assertRefused("join-closed", () -> as(GUS, JournalChange::join));

        form = MeetingForm.ONLINE;
        now = START.minusSeconds(7_200);
        assertRefused("join-closed", () -> as(GUS, JournalChange::join));
    }

    @Test
    void aPostalMeetingTakesOnlyProxiesAndOnlyUntilItsStart() {
        form = MeetingForm.POSTAL;
        now = NOTICED;
        assertThat(as(GUS, change -> change.giveProxy(GUS, ADA))).containsExactly("PROXY");
        assertRefused("meeting-state", () -> as(SECRETARY, change -> change.checkIn(ADA)));

        now = START;
        assertRefused("meeting-state", () -> as(GUS, change -> change.endProxy(GUS)));
    }

    @Test
    void aClockThatIsBehindDoesNotReorderEntries() {
        as(GUS, JournalChange::join);
        now = now.minusSeconds(5);
        as(GUS, change -> change.checkOut(GUS));

        assertThat(desk.present()).isEmpty();
    }

    @Test
    void oneMemberCannotFillTheJournal() {
        while (desk.size() < JournalDraft.MAX_OWN_ENTRIES) {
            as(GUS, JournalChange::join);
            as(GUS, change -> change.checkOut(GUS));
        }

        assertRefused("journal-full", () -> as(GUS, JournalChange::join));
        assertThat(as(SECRETARY, change -> change.checkIn(GUS))).containsExactly("IN");
    }

    @Test
    void anArrivalMarksTheMemberAndTheHolderButNoOther() {
        as(HANA, JournalChange::join);
        as(GUS, change -> change.giveProxy(GUS, ADA));
        as(GUS, JournalChange::join);

        assertThat(
                        Stream.of(GUS, ADA, HANA, CHAIR)
                                .map(id ->
                                        desk.lastEntryByBucket()
                                                .get(CheckInDeskState.bucketOf(id))))
                .containsExactly(4, 4, 1, 0);
    }

    @Test
    void oneOfficerChangesNoVoteByDatingLinesBack() {
        Random random = new Random(1);
        List<UUID> members = List.of(ADA, GUS, HANA, SECRETARY);
        at(START, change -> change.checkIn(ADA));
        at(START, change -> change.giveProxy(GUS, ADA));
        as(CHAIR, change -> change.confirm(2));
        aVote(60, 120);
        aVote(300, 360);
        List<?> before = attendanceAndProxies();

        for (int i = 0; i < 300; i++) {
            UUID member = members.get(random.nextInt(members.size()));
            UUID holder = members.get(random.nextInt(members.size()));
            int number = 1 + random.nextInt(desk.size());
            List<Consumer<JournalChange>> acts =
                    List.of(
                            change -> change.checkIn(member),
                            change -> change.checkOut(member),
                            change -> change.giveProxy(member, holder),
                            change -> change.endProxy(member),
                            change -> change.confirm(number),
                            change ->
                                    desk.corrections()
                                            .forEach(waiting -> change.discard(waiting.number())));
            try {
                at(
                        START.plusSeconds(30L * random.nextInt(15)),
                        acts.get(random.nextInt(acts.size())));
            } catch (ProblemException _) {
                // A refusal changes nothing either.
            }
            assertThat(attendanceAndProxies()).as("after request %d", i).isEqualTo(before);
        }
        assertThat(desk.journal().size()).isGreaterThan(2);
    }

    @Test
    void correctionsBuildOnEachOtherAndNameBothOfficers() {
        at(START, change -> change.giveProxy(GUS, ADA));
        as(CHAIR, change -> change.confirm(1));
        aVote(60, 120);
        at(START.plusSeconds(10), change -> change.checkIn(GUS));
        assertThat(at(START.plusSeconds(10), change -> change.checkIn(GUS))).isEmpty();
        at(START.plusSeconds(200), change -> change.checkOut(GUS));

        assertRefused("second-officer-needed", () -> as(SECRETARY, change -> change.confirm(3)));
        assertThat(as(CHAIR, change -> change.confirm(4))).isEmpty();
        assertThat(as(CHAIR, change -> List.of(3, 4).forEach(change::confirm)))
                .containsExactly("PROXY_ENDED", "IN", "OUT");

        assertThat(desk.journal().lines().subList(1, 4))
                .allMatch(line ->
                        line.by().equals(SECRETARY)
                                && CHAIR.equals(line.confirmedBy())
                                && line.at().equals(now));
        assertThat(desk.corrections()).isEmpty();
        assertThat(as(CHAIR, change -> change.confirm(3))).isEmpty();
    }

    @Test
    void aDiscardedCorrectionCannotBeConfirmed() {
        aVote(60, 120);
        at(START, change -> change.checkIn(GUS));

        as(CHAIR, change -> change.discard(1));

        assertRefused("proxy-changed", () -> as(CHAIR, change -> change.confirm(1)));
        assertThat(desk.journal().lines()).isEmpty();
    }

    @Test
    void aLineForATimeAfterAllVotesNeedsNoSecondOfficer() {
        aVote(60, 120);
        at(START.plusSeconds(121), change -> change.checkIn(GUS));
        assertThat(desk.present()).containsExactly(GUS);

        ends.clear();
        at(START.plusSeconds(121), change -> change.checkIn(ADA));
        assertThat(desk.present()).containsExactly(GUS);
    }

    @Test
    void aProxyForAnEarlierTimeEndsTheOldOneOnlyWhenItIsConfirmed() {
        at(START, change -> change.giveProxy(GUS, ADA));
        as(CHAIR, change -> change.confirm(1));
        at(START.plusSeconds(10), change -> change.giveProxy(GUS, HANA));
        assertThat(desk.proxyHolders()).isEqualTo(Map.of(GUS, ADA));

        assertThat(as(CHAIR, change -> change.confirm(3))).containsExactly("PROXY_ENDED", "PROXY");
    }

    private Optional<Cause> cause(UUID giver, UUID... members) {
        return UncountedProxy.of(floor(), giver, Set.of(members)).map(UncountedProxy::cause);
    }
}
