package com.rechain.dao.voting.meeting.desk.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.tally.meeting.JournalFile;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JournalUndoTest extends DeskScenario {

    @Test
    void aWrongArrivalTakesItsDepartureAlongAndGivesTheProxyBack() {
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));
        as(CHAIR, change -> change.confirm(1));
        as(SECRETARY, change -> change.checkIn(GUS));
        as(SECRETARY, change -> change.checkOut(GUS));

        assertThat(as(CHAIR, change -> change.undo(4))).containsExactly("PROXY_ENDED", "IN", "OUT");

        assertThat(as(CHAIR, change -> change.undo(4))).isEmpty();
        assertThat(desk.journal().lines()).hasSize(1);
        assertThat(desk.proxyHolders()).isEqualTo(Map.of(GUS, ADA));
        assertThat(desk.file().entries())
                .map(JournalFile.Entry::undoes)
                .containsExactly(null, null, null, null, 2, 3, 4);
        assertRefused("malformed-request", () -> as(CHAIR, change -> change.undo(6)));
    }

    @Test
    void aProxyThatNoLongerFitsStaysEnded() {
        as(GUS, change -> change.giveProxy(GUS, ADA));
        as(SECRETARY, change -> change.checkIn(GUS));
        as(HANA, change -> change.giveProxy(HANA, ADA));

        as(SECRETARY, change -> change.undo(3));

        assertThat(desk.present()).isEmpty();
        assertThat(desk.proxyHolders()).isEqualTo(Map.of(HANA, ADA));
        assertRefused("proxy-limit", () -> as(SECRETARY, change -> change.undo(desk.size())));
    }

    @Test
    void anUndoThatChangesAVoteWaitsForASecondOfficer() {
        at(START, change -> change.checkIn(GUS));
        aVote(60, 120);
        state = MeetingState.ENDED;

        as(SECRETARY, change -> change.undo(1));
        assertThat(as(SECRETARY, change -> change.undo(1))).isEmpty();
        assertRefused("second-officer-needed", () -> as(SECRETARY, change -> change.confirm(2)));
        assertThat(desk.present()).containsExactly(GUS);
        as(CHAIR, change -> change.confirm(2));

        assertThat(as(CHAIR, change -> change.confirm(2))).isEmpty();
        assertThat(desk.present()).isEmpty();
        assertThat(desk.corrections()).isEmpty();
        assertThat(desk.file().entries().getLast().line().confirmedBy()).isEqualTo(CHAIR);
    }

    @Test
    void noOfficerUndoesTheOwnWordOfAMember() {
        as(GUS, change -> change.giveProxy(GUS, ADA));
        as(GUS, change -> change.endProxy(GUS));

        assertRefused("forbidden", () -> as(SECRETARY, change -> change.undo(2)));
    }

    @Test
    void oneOfficerCannotBringBackAndConfirmWhatAnotherHasWithdrawn() {
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));
        as(SECRETARY, change -> change.discard(1));

        assertRefused("forbidden", () -> as(CHAIR, change -> change.undo(2)));
    }

    @Test
    void aProxyThatItsGiverHasEndedCannotBeConfirmedAgain() {
        as(SECRETARY, change -> change.giveProxy(GUS, ADA));
        as(CHAIR, change -> change.confirm(1));
        as(GUS, change -> change.endProxy(GUS));

        as(CHAIR, change -> change.undo(2));

        assertRefused("malformed-request", () -> as(CHAIR, change -> change.undo(desk.size())));
        assertRefused("proxy-changed", () -> as(CHAIR, change -> change.confirm(1)));
    }
}
