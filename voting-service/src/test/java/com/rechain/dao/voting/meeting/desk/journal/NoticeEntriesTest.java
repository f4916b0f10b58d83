package com.rechain.dao.voting.meeting.desk.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.meeting.MeetingOrigin;
import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.NoticeJournalEntries;
import com.rechain.dao.voting.box.meeting.ProxyChanged;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a notice and a postponement do to the journal, and which entries lead to mails. */
class NoticeEntriesTest extends DeskScenario {

    @Test
    void aPostponementLeavesNobodyInAndTheProxiesAsTheyAre() {
        as(GUS, change -> change.giveProxy(GUS, ADA));
        as(ADA, JournalChange::join);
        as(SECRETARY, change -> change.checkIn(HANA));
        at(START, change -> change.giveProxy(HANA, CHAIR));
        as(CHAIR, change -> change.confirm(4));

        postpone();

        assertThat(desk.journal().inDuring(NOTICED, now)).isEmpty();
        assertThat(desk.proxyHolders()).isEqualTo(Map.of(GUS, ADA));
        assertRefused("malformed-request", () -> at(START, change -> change.checkIn(ADA)));
    }

    @Test
    void aCopyTakesTheConfirmedProxiesOfMembersUpToItsLimit() {
        limit = null;
        as(HANA, change -> change.giveProxy(HANA, ADA));
        as(GUS, change -> change.giveProxy(GUS, ADA));
        as(SECRETARY, change -> change.giveProxy(CHAIR, ADA));
        origin = new MeetingOrigin(new UUID(1, 1), MeetingOrigin.CopyKind.COPY, true);

        assertThat(carriedOver(ADA, GUS, HANA, CHAIR)).isEqualTo(Map.of(HANA, ADA, GUS, ADA));
        assertThat(carriedOver(GUS, HANA)).isEmpty();
        limit = 1;
        assertThat(carriedOver(ADA, GUS, HANA)).isEqualTo(Map.of(HANA, ADA));
        assertThat(carriedOver(ADA, GUS)).isEqualTo(Map.of(GUS, ADA));
        limit = 0;
        assertThat(carriedOver(ADA, GUS, HANA)).isEmpty();
    }

    @Test
    void neitherARehearsalNorALineDatedBackAnnouncesAProxy() {
        at(START, change -> change.giveProxy(GUS, ADA));
        as(CHAIR, change -> change.confirm(1));
        assertThat(announcedSince(CheckInDeskState.EMPTY)).isEmpty();

        CheckInDeskState before = desk;
        as(GUS, change -> change.giveProxy(GUS, HANA));
        assertThat(announcedSince(before))
                .containsExactly(Map.entry(ADA, false), Map.entry(HANA, true));
        origin = new MeetingOrigin(new UUID(1, 1), MeetingOrigin.CopyKind.REHEARSAL, false);
        assertThat(announcedSince(before)).isEmpty();
    }

    private List<Map.Entry<UUID, Boolean>> announcedSince(CheckInDeskState before) {
        return ProxyChanged.between(floor().meeting(), before, desk).stream()
                .map(event -> Map.entry(event.holderId(), event.holds()))
                .toList();
    }

    private Map<UUID, UUID> carriedOver(UUID... members) {
        Map<UUID, ElectorateApi.RegisterEntry> register =
                Stream.of(members)
                        .collect(
                                Collectors.toMap(
                                        Function.identity(),
                                        id ->
                                                new ElectorateApi.RegisterEntry(
                                                        id, "", "1", false, true, true)));
        return CheckInDeskState.EMPTY
                .with(NoticeJournalEntries.carriedOver(floor().meeting(), desk, register))
                .proxyHolders();
    }
}
