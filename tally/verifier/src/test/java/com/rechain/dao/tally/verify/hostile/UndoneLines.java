package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.of;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.pass;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.ADA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BEN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.CEM;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.DORA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.EVA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FEE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.IVO;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.JO;

import com.rechain.dao.tally.meeting.JournalFile;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Meetings whose journal has lines that were undone or carried over, honestly or not. */
final class UndoneLines {
    private static final UUID EARLIER_MEETING = new UUID(0x20, 1);

    /** The lines that {@link OperatedMeeting#begin} enters. */
    private static final int ARRIVAL_OF_BEN = 5;

    private static final int ARRIVAL_OF_EVA = 8;
    private static final int LINES = 9;

    private UndoneLines() {}

    static List<HostileCase> all() {
        return List.of(
                of(
                        "honest-check-in-undone",
                        "Entries that an officer undid: Weight 4, members: 2.",
                        "",
                        m -> pass(undo(m.begin(FEE), ARRIVAL_OF_BEN, CEM).draft(FEE))),
                of(
                        "honest-proxy-restored",
                        "Entries that an officer undid: Weight 1, members: 1.",
                        "",
                        m -> pass(undo(m.begin(FEE).in(IVO), LINES + 1, DORA).draft(FEE))),
                of(
                        "honest-voter-undone",
                        "Entries that an officer undid: Weight 4, members: 2.",
                        "",
                        m -> {
                            HallVote vote =
                                    m.begin(FEE).draft(FEE).open().cast("1", ADA, EVA).close();
                            undo(undo(m, ARRIVAL_OF_EVA, CEM), ARRIVAL_OF_BEN, CEM);
                            vote.attend().certify();
                        }),
                of(
                        "ballot-after-an-undo",
                        "was not in by the journal",
                        "attendance",
                        m -> {
                            undo(m.begin(FEE), ARRIVAL_OF_EVA, CEM).now = m.now.plusSeconds(600);
                            m.draft(FEE).open().cast("1", EVA).finish();
                        }),
                of(
                        "undone-by-a-member",
                        "lacks an officer",
                        "officers",
                        m -> pass(undo(m.begin(FEE), ARRIVAL_OF_BEN, EVA).draft(FEE))),
                of(
                        "own-line-undone",
                        "lacks an officer",
                        "officers",
                        m -> {
                            m.begin(FEE).lines.add(own(m, JournalLine.Kind.PROXY_ENDED, IVO));
                            pass(undo(m, LINES + 1, CEM).draft(FEE));
                        }),
                of(
                        "undone-twice",
                        "does not undo an earlier line",
                        "attendance",
                        m ->
                                pass(
                                        undo(
                                                        undo(m.begin(FEE), ARRIVAL_OF_BEN, CEM),
                                                        ARRIVAL_OF_BEN,
                                                        CEM)
                                                .draft(FEE))),
                of(
                        "undo-of-another-member",
                        "does not undo an earlier line",
                        "attendance",
                        m -> {
                            m.begin(FEE)
                                    .add(
                                            new JournalFile.Entry(
                                                    m.lines.getLast(),
                                                    ARRIVAL_OF_BEN,
                                                    false,
                                                    null));
                            pass(m.draft(FEE));
                        }),
                of(
                        "honest-postponed",
                        "Quorum of members present or represented: Not reached with 3.",
                        "",
                        m -> {
                            postpone(m.begin(FEE).correct(FEE));
                            pass(m.in(ADA).draft(FEE));
                        }),
                of(
                        "postponed-without-a-correction",
                        "does not follow from the notice",
                        "notice",
                        m -> {
                            postpone(m.begin(FEE));
                            pass(m.in(ADA).draft(FEE));
                        }),
                of(
                        "honest-joined-before-a-correction",
                        "Members' own entries",
                        "",
                        m -> {
                            m.forging(Kind.NOTICE, "form", "HYBRID")
                                    .begin(FEE)
                                    .lines
                                    .add(own(m, JournalLine.Kind.IN, JO));
                            pass(m.forging(Kind.NOTICE, "form", "HALL").correct(FEE).draft(FEE));
                        }),
                of(
                        "honest-proxy-carried-over",
                        "Proxies carried over from an earlier meeting: Weight 1, members: 1.",
                        "",
                        m ->
                                pass(
                                        carry(m, m.now.minus(Duration.ofDays(21)))
                                                .begin(FEE)
                                                .draft(FEE))),
                of(
                        "proxy-carried-over-late",
                        "does not follow from the notice",
                        "notice",
                        m -> pass(carry(m, m.now).begin(FEE).draft(FEE))));
    }

    private static OperatedMeeting undo(OperatedMeeting meeting, int number, UUID by) {
        return meeting.add(
                new JournalFile.Entry(
                        repeated(meeting, number, meeting.now, by), number, false, null));
    }

    /** Its time is that of {@link OperatedMeeting#correct}, and its author is no officer. */
    private static void postpone(OperatedMeeting meeting) {
        for (int number = 4; number <= LINES; number++) {
            JournalLine line = repeated(meeting, number, meeting.now.minusSeconds(1), JO);
            meeting.add(new JournalFile.Entry(line, number, true, null));
        }
    }

    private static OperatedMeeting carry(OperatedMeeting meeting, Instant at) {
        JournalLine line = new JournalLine(JournalLine.Kind.PROXY, JO, BEN, at, null, EVA, null);
        return meeting.add(new JournalFile.Entry(line, null, false, EARLIER_MEETING));
    }

    private static JournalLine repeated(OperatedMeeting meeting, int number, Instant at, UUID by) {
        JournalLine line = meeting.lines.get(number - 1);
        return new JournalLine(line.kind(), line.memberId(), line.holderId(), at, null, by, null);
    }

    private static JournalLine own(OperatedMeeting meeting, JournalLine.Kind kind, UUID memberId) {
        return new JournalLine(kind, memberId, null, meeting.now, null, memberId, null);
    }
}
