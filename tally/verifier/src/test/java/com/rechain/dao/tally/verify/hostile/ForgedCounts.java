package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.field;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.of;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.pass;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.ticks;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.ADA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BEN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BOARD;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.CEM;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.DORA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.EVA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FEE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FINN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.GUS;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.IVO;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.JO;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.hostile.OperatedMeeting.Item;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Meetings whose attendance, proxies or paper an operator forges, and signs. */
final class ForgedCounts {

    private static final String UNFIT = "totals of the urn do not fit";
    private static final String NOT_IN = "was not in by the journal";

    private ForgedCounts() {}

    static List<HostileCase> all(KeyCeremony group) {
        return Stream.of(attendance(), proxies(), sheets(), urns(group))
                .flatMap(List::stream)
                .toList();
    }

    /** An election that needs three encrypted ballots, with three more in an urn. */
    static HallVote elected(
            OperatedMeeting meeting, KeyCeremony group, int totalOfZ, UUID... byPhone) {
        HallVote vote = meeting.begin(BOARD).in(JO).draft(BOARD);
        vote.openInSecret(group);
        Stream.of(byPhone).forEach(voterId -> vote.election.cast(voterId, ticks(1)));
        vote.close().urn(List.of(EVA, FINN, JO), 1, 3, totalOfZ, 1).attend().election.close();
        return vote;
    }

    private static List<HostileCase> attendance() {
        return List.of(
                of(
                        "name-added-to-attendance",
                        "not that of the journal",
                        "attendance",
                        m -> closed(m).attend(JO).certify()),
                field(
                        "attendance-miscounted",
                        "attendance does not follow",
                        "attendance",
                        Kind.ATTENDED,
                        "voters",
                        8),
                field(
                        "journal-cut-short",
                        "as it was then",
                        "attendance",
                        Kind.ATTENDED,
                        "journalLines",
                        8),
                of(
                        "without-attendance",
                        "0 records ATTENDED",
                        "attendance",
                        m -> closed(m).certify()),
                of(
                        "ballot-of-an-absent-member",
                        NOT_IN,
                        "attendance",
                        m -> draft(m).open().cast("1", JO).finish()),
                of(
                        "checked-in-from-home",
                        "lacks an officer",
                        "officers",
                        m ->
                                m.begin(FEE)
                                        .lines
                                        .add(
                                                new JournalLine(
                                                        JournalLine.Kind.IN,
                                                        JO,
                                                        null,
                                                        m.now,
                                                        null,
                                                        JO,
                                                        null))),
                of(
                        "excluded-member-votes",
                        "is excluded, and has a vote",
                        "electorate",
                        m -> pass(draft(m).with(vote -> vote.excluded.add(ADA)))),
                of(
                        "honest-journal-corrected",
                        "The journal was corrected after a vote.",
                        "",
                        m -> {
                            HallVote vote = pass(draft(m));
                            m.lines.add(
                                    new JournalLine(
                                            JournalLine.Kind.OUT,
                                            ADA,
                                            null,
                                            m.now,
                                            vote.start,
                                            CEM,
                                            null));
                        }));
    }

    private static List<HostileCase> proxies() {
        return List.of(
                of(
                        "third-proxy",
                        "holds 3 proxies, and the limit is 2",
                        "proxies",
                        m -> pass(m.begin(FEE).proxy(IVO, ADA, DORA).draft(FEE))),
                of(
                        "proxy-invented",
                        "without a proxy in the journal",
                        "proxies",
                        m -> pass(draft(m).with(vote -> vote.holders.put(JO, BEN)))),
                of(
                        "proxy-dropped",
                        "was dropped",
                        "proxies",
                        m -> pass(draft(m).with(vote -> vote.holders.remove(GUS)))),
                of(
                        "proxy-by-one-officer",
                        "or a second one",
                        "officers",
                        m -> m.begin(FEE).proxy(JO, CEM, CEM)));
    }

    private static List<HostileCase> sheets() {
        return List.of(
                field(
                        "one-teller-twice",
                        "both entered and confirmed",
                        "officers",
                        Kind.PAPER,
                        "confirmedBy",
                        CEM),
                field(
                        "teller-is-no-officer",
                        "not signed by two officers",
                        "officers",
                        Kind.PAPER,
                        "confirmedBy",
                        EVA),
                field(
                        "sheet-before-the-end",
                        "confirmed before the end",
                        "paper",
                        Kind.PAPER,
                        "at",
                        OperatedVote.START),
                field(
                        "phones-in-a-vote-entered-afterwards",
                        "when only paper could",
                        "paper",
                        Kind.PUBLISHED,
                        "heldAt",
                        OperatedVote.START),
                of(
                        "honest-entered-afterwards",
                        "A vote was entered afterwards.",
                        "",
                        m ->
                                draft(m).with(vote -> vote.heldAt = vote.start)
                                        .open()
                                        .sheet(Map.of(ADA, "1", BEN, "2"))
                                        .attend()
                                        .certify()),
                of(
                        "paper-over-own-ballot",
                        "Paper has replaced",
                        "paper",
                        m -> closed(m).sheet(Map.of(ADA, "2")).attend().certify()),
                of(
                        "paper-of-an-absent-member",
                        NOT_IN,
                        "attendance",
                        m -> closed(m).sheet(Map.of(JO, "2")).attend().certify()),
                of(
                        "row-set-aside",
                        "has no own ballot",
                        "paper",
                        m -> closed(m).sheet(Map.of(), EVA).attend().certify()),
                of(
                        "second-sheet",
                        "2 records PAPER",
                        "paper",
                        m -> closed(m).sheet(Map.of(EVA, "1")).sheet(Map.of()).attend().certify()),
                of(
                        "row-dropped",
                        "was not counted",
                        "paper",
                        m -> withRowOfEva(m).attend().certify()),
                of(
                        "row-changed",
                        "not the one on the sheet",
                        "paper",
                        m ->
                                withRowOfEva(m)
                                        .with(vote -> vote.castOnPaper(EVA, "1"))
                                        .attend()
                                        .certify()),
                of(
                        "late-ballot-without-a-row",
                        "cast while the vote was not open",
                        "invalid",
                        m ->
                                closed(m)
                                        .with(vote -> vote.castOnPaper(EVA, "1"))
                                        .attend()
                                        .certify()));
    }

    private static List<HostileCase> urns(KeyCeremony group) {
        Item byHands =
                Item.of(
                        "Lunch",
                        "{'quorum':{'base':'FOR_ABSTAIN','comparison':'GE','amount':'11'}}");
        return List.of(
                of(
                        "honest-hands",
                        "counted again: SUCCEEDED",
                        "",
                        m ->
                                m.begin(byHands)
                                        .draft(byHands)
                                        .open()
                                        .cast("1", ADA)
                                        .close()
                                        .urn(List.of(BEN, EVA), 2, 2, 0, 2)
                                        .attend()
                                        .certify()),
                of(
                        "too-many-hands",
                        UNFIT,
                        "paper",
                        m -> closed(m).urn(List.of(EVA), 2, 1, 0, 0).attend().certify()),
                of(
                        "honest-urn-alone",
                        "counted again: SUCCEEDED",
                        "",
                        m -> seal(elected(m, group, 4), Count.ZERO)),
                of(
                        "honest-sealed-despite-urn",
                        "counted again: NO_QUORUM",
                        "",
                        m -> seal(elected(m, group, 4, CEM), Count.ofOne(BigInteger.TWO))),
                of(
                        "urn-total-changed",
                        UNFIT,
                        "paper",
                        m -> seal(elected(m, group, 5), Count.ZERO)),
                of(
                        "one-ballot-decrypted-behind-an-urn",
                        "though too few have voted",
                        "encrypted",
                        m -> elected(m, group, 4, CEM).election.decrypt()));
    }

    static void seal(HallVote vote, Count encrypted) {
        vote.certify(
                vote.urn
                        .withoutDecrypting(vote.rules, encrypted, vote.inUrn(), vote.eligible())
                        .orElseThrow());
    }

    private static HallVote withRowOfEva(OperatedMeeting meeting) {
        return closed(meeting)
                .with(vote ->
                        vote.append(
                                MeetingRecords.paper(
                                        vote.id,
                                        CEM,
                                        DORA,
                                        vote.end,
                                        Map.of(EVA, "2"),
                                        List.of())));
    }

    private static HallVote closed(OperatedMeeting meeting) {
        return draft(meeting).open().cast("1", ADA).close();
    }

    private static HallVote draft(OperatedMeeting meeting) {
        return meeting.begin(FEE).draft(FEE);
    }
}
