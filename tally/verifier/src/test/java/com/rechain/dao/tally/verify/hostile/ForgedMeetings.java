package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.ADA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BEN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BOARD;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.CEM;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.DISCHARGE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.DORA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.EVA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FEE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FINN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.GUS;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.JO;

import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.meeting.MeetingRules;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.hostile.OperatedMeeting.Item;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Meetings whose agenda an operator forges, and signs in a log that agrees with itself. */
final class ForgedMeetings {

    static final String FIFTY = "A fee of 50";
    static final String OTHER_TEXT = "not that of the notice";
    static final String MAJORITY =
            ",'approval':{'base':'PRESENT_WEIGHT','comparison':'GT','numerator':'1','denominator':'2'}";
    private static final Item TREASURER =
            Item.of("Treasurer", "{'method':{'seats':'1','secondRound':true}" + MAJORITY + "}");

    private ForgedMeetings() {}

    static List<HostileCase> all() {
        KeyCeremony group = KeyCeremony.under(new SignedLog().key().fingerprint());
        return Stream.of(
                        List.of(of("honest", "VERIFIED: ", "", meeting -> example(meeting, group))),
                        texts(),
                        ForgedAmendments.all(),
                        hiddenVotes(),
                        terms(),
                        ForgedConduct.all(group),
                        ForgedOrders.all(),
                        OfficersAlone.all(),
                        UndoneLines.all(),
                        SeparateBallots.all(),
                        ForgedCounts.all(group))
                .flatMap(List::stream)
                .toList();
    }

    static HostileCase of(String name, String says, String page, Consumer<OperatedMeeting> held) {
        OperatedMeeting meeting = new OperatedMeeting(new SignedLog());
        held.accept(meeting);
        byte[] archive = meeting.finish();
        return HostileCase.of("meeting-" + name, says, page, meeting.log)
                .answering(HostileCase.MEETING_ARCHIVE, archive);
    }

    /** A meeting with one vote and its sheet, in which one field of a record is forged. */
    static HostileCase field(
            String name, String says, String page, Kind kind, String field, Object value) {
        return of(
                name,
                says,
                page,
                meeting -> discharge(meeting.forging(kind, field, value).begin(DISCHARGE)));
    }

    static HallVote pass(HallVote vote) {
        return vote.open().cast("1", ADA).finish();
    }

    static Choice ticks(Integer... options) {
        return new Choice.Approved(new TreeSet<>(List.of(options)));
    }

    private static void example(OperatedMeeting meeting, KeyCeremony group) {
        discharge(meeting.begin(DISCHARGE, FEE, BOARD));
        HallVote amendment =
                meeting.amendment(FEE, FIFTY)
                        .open()
                        .cast("2", ADA, CEM, FINN)
                        .cast("1", BEN, DORA, EVA);
        meeting.now = meeting.now.plusSeconds(30);
        meeting.in(GUS);
        Item fee = meeting.amend(FEE, FIFTY, amendment.cast("1", GUS).finish());
        meeting.out(BEN)
                .in(JO)
                .draft(fee)
                .open()
                .cast("1", ADA, DORA, GUS)
                .cast("2", CEM, JO)
                .cast("3", EVA)
                .finish();
        HallVote board = meeting.draft(BOARD);
        board.openInSecret(group)
                .cast(ADA, ticks(1, 2))
                .cast(CEM, ticks(2, 3))
                .cast(DORA, ticks(1, 3))
                .cast(GUS, ticks(3));
        board.close().urn(List.of(EVA, FINN, JO), 1, 3, 4, 1).attend().election.close().decrypt();
        meeting.out(CEM, DORA, EVA, GUS)
                .draft(Item.of("A summer party", "{}"))
                .open()
                .cast("1", ADA, FINN, JO)
                .finish();
    }

    private static void discharge(OperatedMeeting meeting) {
        meeting.draft(DISCHARGE)
                .excluding(BEN)
                .open()
                .cast("1", ADA, DORA)
                .cast("2", CEM)
                .cast("3", EVA)
                .close()
                .sheet(Map.of(FINN, "1"), CEM)
                .attend()
                .certify();
    }

    private static List<HostileCase> texts() {
        return List.of(
                of(
                        "other-text",
                        OTHER_TEXT,
                        "notice",
                        m -> pass(m.begin(FEE).draft(FEE.titled(FIFTY)))),
                of(
                        "other-majority",
                        "rules are not those that were announced",
                        "notice",
                        m -> pass(m.begin(FEE).draft(Item.of(FEE.title(), "{}")))),
                of(
                        "honest-item-replaced",
                        "An item of the notice was not decided.",
                        "",
                        m -> pass(m.begin(FEE).draft(Item.of(FIFTY, "{}")))),
                of(
                        "honest-second-round",
                        "This is the second round",
                        "",
                        m -> secondRound(m, "", "X", "Y")),
                of(
                        "second-round-of-others",
                        "does not follow from the first",
                        "notice",
                        m -> secondRound(m, "", "X", "Z")),
                of(
                        "second-round-of-a-defeat",
                        "does not follow from the first",
                        "notice",
                        m -> {
                            m.begin(FEE).draft(FEE).open().finish();
                            pass(
                                    m.forging(Kind.OPENED, "secondRoundOf", OperatedVote.ID)
                                            .draft(Item.of(FEE.title(), "{}")));
                        }));
    }

    static void secondRound(OperatedMeeting meeting, String moreRules, String... standing) {
        HallVote first =
                meeting.begin(TREASURER)
                        .draft(TREASURER)
                        .open()
                        .cast("[1]", ADA)
                        .cast("[2]", BEN)
                        .cast("[3]", CEM)
                        .finish();
        HallVote second =
                meeting.draft(
                        Item.of(TREASURER.title(), "{'method':{'seats':'1'}" + moreRules + "}"));
        second.choices = List.of(standing);
        second.opening =
                MeetingRecords.openedSecondRound(
                        OperatedMeeting.ID, TREASURER.id(), second.id, first.id);
        second.open().cast("[1]", ADA).finish();
    }

    private static List<HostileCase> hiddenVotes() {
        return List.of(
                of("honest-repeated", "A vote was repeated.", "", ForgedMeetings::twice),
                of(
                        "without-the-last-vote",
                        "was opened, and the archive leaves it out",
                        "votes",
                        m -> twice(m).votes.removeLast()),
                of(
                        "opening-hidden",
                        "does not explain",
                        "entries",
                        m -> twice(m).book.hide(m.votes.removeFirst().id.toString())),
                of(
                        "opening-left-out",
                        "of the public log is about",
                        "left-out",
                        m ->
                                twice(m).book
                                        .hide(m.votes.removeFirst().id.toString())
                                        .shown
                                        .remove(2)),
                of(
                        "entry-of-a-vote-left-out",
                        "of the public log is about",
                        "left-out",
                        m ->
                                twice(m).log
                                        .entries
                                        .add(
                                                new LogEntry(
                                                        OperatedVote.ID, Sha256.hex("a result")))),
                of("vote-never-opened", "has not opened", "votes", m -> m.begin(FEE).draft(FEE)),
                of(
                        "honest-canceled",
                        "was canceled after 1 ballots, by " + ADA,
                        "",
                        m ->
                                m.begin(FEE)
                                        .draft(FEE)
                                        .open()
                                        .cast("2", ADA)
                                        .append(OperatedVote.record(Kind.CANCELED))),
                of(
                        "result-shown-as-canceled",
                        "the log says otherwise",
                        "votes",
                        m ->
                                pass(m.begin(FEE).draft(FEE))
                                        .append(OperatedVote.record(Kind.CANCELED))),
                of(
                        "second-notice",
                        "from one notice to its minutes",
                        "entries",
                        m -> m.begin(FEE).begin(DISCHARGE)),
                of(
                        "second-minutes",
                        "from one notice to its minutes",
                        "entries",
                        m -> m.begin(FEE).finish()),
                field(
                        "vote-of-another-meeting",
                        "no decided vote of this meeting",
                        "votes",
                        Kind.PUBLISHED,
                        "meetingId",
                        JO));
    }

    static OperatedMeeting twice(OperatedMeeting meeting) {
        meeting.begin(FEE).draft(FEE).open().cast("2", ADA).finish();
        pass(meeting.draft(FEE));
        return meeting;
    }

    private static List<HostileCase> terms() {
        String broken = "does not keep to the notice";
        return List.of(
                field("paper-not-announced", broken, "notice", Kind.NOTICE, "paper", false),
                field("other-limit-announced", broken, "notice", Kind.NOTICE, "proxyLimit", 1),
                field(
                        "honest-early",
                        "held before the time in the notice.",
                        "",
                        Kind.NOTICE,
                        "startsAt",
                        OperatedVote.END),
                field("proxies-not-announced", broken, "notice", Kind.NOTICE, "proxyLimit", 0),
                of(
                        "added-item-without-proxies",
                        broken,
                        "notice",
                        m ->
                                pass(
                                        m.begin()
                                                .draft(
                                                        Item.of(
                                                                FIFTY,
                                                                "{'delegation':{'depth':'0'}}"))
                                                .with(vote -> vote.holders.clear()))),
                of(
                        "added-item-without-paper",
                        broken,
                        "notice",
                        m ->
                                pass(
                                        m.begin()
                                                .draft(FEE)
                                                .with(vote ->
                                                        vote.rules =
                                                                MeetingRules.ofItem(
                                                                        vote.rules, false, 2)))),
                field(
                        "closed-by-a-member",
                        "not moved by a chair",
                        "officers",
                        Kind.END_MOVED,
                        "by",
                        EVA),
                field(
                        "other-journal",
                        "journal.jsonl is not the one",
                        "minutes",
                        Kind.MINUTES,
                        "journalHash",
                        Sha256.hex("")),
                field(
                        "other-notes",
                        "notes.json is not the one",
                        "minutes",
                        Kind.MINUTES,
                        "notesHash",
                        Sha256.hex("")));
    }
}
