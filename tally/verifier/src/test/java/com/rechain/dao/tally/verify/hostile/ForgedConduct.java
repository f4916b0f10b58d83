package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.of;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.pass;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.ticks;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.ADA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BEN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BOARD;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.CEM;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.DISCHARGE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.DORA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.EVA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FEE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FINN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.JO;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.ArchivePage;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.system.SealedDecision;
import com.rechain.dao.tally.verify.hostile.OperatedMeeting.Item;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Meetings whose postal times, officers, register, second rounds or files an operator forges. */
final class ForgedConduct {

    private static final Instant OPENS = OperatedVote.START.plusSeconds(600);
    private static final Instant ENDS = OPENS.plusSeconds(7_200);
    private static final String VERIFIED = "\nVERIFIED: ";

    private ForgedConduct() {}

    static List<HostileCase> all(KeyCeremony group) {
        return Stream.of(
                        postal(group),
                        officers(),
                        registers(),
                        secondRounds(),
                        files(),
                        ForgedCorrections.all())
                .flatMap(List::stream)
                .toList();
    }

    private static List<HostileCase> postal(KeyCeremony group) {
        String shorter = "not open for all of the time";
        return List.of(
                of("honest-postal", VERIFIED, "", m -> runOut(byPost(m, FEE).draft(FEE))),
                of("postal-cut-short", "cut short", "notice", m -> pass(byPost(m, FEE).draft(FEE))),
                of(
                        "postal-opened-late",
                        shorter,
                        "notice",
                        m -> {
                            byPost(m, FEE).now = ENDS.minusSeconds(60);
                            runOut(m.draft(FEE));
                        }),
                of(
                        "postal-only-on-paper",
                        shorter,
                        "notice",
                        m ->
                                afterwards(byPost(m, FEE), FEE)
                                        .open()
                                        .sheet(Map.of(ADA, "1"))
                                        .attend()
                                        .certify()),
                of(
                        "postal-quorum-checked-in",
                        "checked in at a postal vote",
                        "attendance",
                        m -> runOut(byPost(m, FEE).in(BEN, CEM, DORA, EVA).draft(FEE))),
                of(
                        "postal-repeated",
                        "can be repeated only",
                        "order",
                        m -> {
                            runOut(byPost(m, FEE).draft(FEE));
                            afterwards(m, FEE).open().sheet(Map.of(ADA, "2")).attend().certify();
                        }),
                of(
                        "honest-postal-repeated-on-paper",
                        "A vote was repeated.",
                        "",
                        m -> repeatSealed(byPost(m, BOARD), group)));
    }

    private static void repeatSealed(OperatedMeeting meeting, KeyCeremony group) {
        HallVote first = meeting.draft(BOARD);
        first.openInSecret(group).cast(CEM, ticks(1));
        first.attend().election.close();
        first.certify(
                SealedDecision.of(first.rules, 3, Count.ofOne(BigInteger.TWO), first.eligible())
                        .orElseThrow());
        meeting.now = ENDS;
        HallVote again = afterwards(meeting, BOARD);
        again.openInSecret(group);
        again.urn(List.of(EVA, FINN, JO), 1, 3, 4, 1).attend().election.close();
        ForgedCounts.seal(again, Count.ZERO);
    }

    static OperatedMeeting byPost(OperatedMeeting meeting, Item item) {
        meeting.forging(Kind.NOTICE, "form", "POSTAL")
                .forging(Kind.NOTICE, "startsAt", OPENS)
                .forging(Kind.NOTICE, "endsAt", ENDS)
                .begin(item)
                .lines
                .clear();
        return meeting;
    }

    static void runOut(HallVote vote) {
        vote.open().cast("1", ADA).attend().certify();
    }

    private static HallVote afterwards(OperatedMeeting meeting, Item item) {
        return meeting.draft(item).with(vote -> vote.heldAt = vote.start);
    }

    private static List<HostileCase> officers() {
        return List.of(
                of(
                        "honest-officers-changed",
                        "The officers were changed after the notice.",
                        "",
                        m -> {
                            HallVote vote = m.begin(FEE).draft(FEE).open();
                            appoint(m, BEN, EVA)
                                    .forging(Kind.END_MOVED, "by", BEN)
                                    .forging(Kind.PAPER, "confirmedBy", EVA);
                            vote.close().sheet(Map.of(FINN, "1")).attend().certify();
                        }),
                of(
                        "closed-by-a-former-chair",
                        "not moved by a chair",
                        "officers",
                        m -> pass(appoint(m.begin(FEE), BEN, ADA).draft(FEE))),
                of(
                        "sheet-of-a-former-teller",
                        "not signed by two officers",
                        "officers",
                        m ->
                                appoint(m.begin(FEE), ADA, CEM)
                                        .draft(FEE)
                                        .open()
                                        .close()
                                        .sheet(Map.of(FINN, "1"))
                                        .attend()
                                        .certify()),
                of(
                        "adopted-by-a-later-chair",
                        "neither a vote nor a chair",
                        "officers",
                        m -> {
                            m.begin(FEE)
                                    .forging(Kind.AMENDED, "by", BEN)
                                    .amend(FEE, "No fee", null);
                            appoint(m, BEN, CEM);
                        }));
    }

    private static OperatedMeeting appoint(OperatedMeeting meeting, UUID chair, UUID teller) {
        meeting.append(MeetingRecords.officers(OperatedMeeting.ID, chair, null, List.of(teller)));
        return meeting;
    }

    private static List<HostileCase> registers() {
        String changed = "The voters or their weights changed during the meeting.";
        Consumer<HallVote> invite =
                vote -> {
                    vote.own.put(vote.id, BigInteger.TWO);
                    vote.invitees = 1;
                };
        return List.of(
                of(
                        "honest-member-removed",
                        changed,
                        "",
                        m -> twoVotes(m, vote -> vote.own.remove(EVA))),
                of(
                        "honest-weight-changed",
                        changed,
                        "",
                        m -> twoVotes(m, vote -> vote.own.put(EVA, BigInteger.TEN))),
                of(
                        "honest-invitee",
                        VERIFIED,
                        "",
                        m -> {
                            pass(m.begin(DISCHARGE, FEE).draft(DISCHARGE).with(invite));
                            HallVote vote = m.draft(FEE).with(invite).open();
                            vote.admit(vote.id, new UUID(0x14, 1));
                            vote.finish();
                        }));
    }

    private static void twoVotes(OperatedMeeting meeting, Consumer<HallVote> second) {
        pass(meeting.begin(DISCHARGE, FEE).draft(DISCHARGE));
        pass(meeting.draft(FEE).with(second));
    }

    private static List<HostileCase> secondRounds() {
        String unfounded = "does not follow from the first";
        String rules = "{'method':{'seats':'2','mostApprovals':'%s'},'ties':'%s'}";
        Item first = Item.of("Auditors", rules.formatted(1, "RUNOFF"));
        Item second = Item.of(first.title(), rules.formatted(1, "STATUS_QUO"));
        return List.of(
                of(
                        "honest-second-round-of-a-tie",
                        VERIFIED,
                        "",
                        m -> settle(tie(m.begin(first), first), second)),
                of(
                        "honest-second-round-not-held",
                        "A second round was due, and was not held.",
                        "",
                        m -> tie(m.begin(first), first)),
                of(
                        "second-round-with-more-ticks",
                        unfounded,
                        "notice",
                        m ->
                                settle(
                                        tie(m.begin(first), first),
                                        Item.of(first.title(), rules.formatted(2, "STATUS_QUO")))),
                of(
                        "second-round-with-another-majority",
                        unfounded,
                        "notice",
                        m -> ForgedMeetings.secondRound(m, ForgedMeetings.MAJORITY, "X", "Y")),
                of(
                        "second-round-without-a-quorum",
                        unfounded,
                        "notice",
                        m -> settle(tie(m.begin(first).out(ADA, BEN), first), second)),
                of(
                        "second-round-of-a-replaced-vote",
                        unfounded,
                        "notice",
                        m -> {
                            tie(m.begin(first), first)
                                    .draft(first)
                                    .open()
                                    .cast("[3]", ADA)
                                    .finish();
                            settle(m, second);
                        }));
    }

    private static OperatedMeeting tie(OperatedMeeting meeting, Item item) {
        meeting.draft(item).open().cast("[1]", CEM).cast("[2]", DORA).cast("[3]", EVA).finish();
        return meeting;
    }

    private static void settle(OperatedMeeting meeting, Item item) {
        meeting.forging(Kind.OPENED, "secondRoundOf", OperatedVote.ID)
                .draft(item)
                .open()
                .cast("[1]", CEM)
                .finish();
    }

    private static List<HostileCase> files() {
        return List.of(
                of("honest-page", VERIFIED, "", m -> withPage(m, FEE.title())),
                of("other-page", "does not show this meeting", "page", m -> withPage(m, "No fee")),
                of(
                        "honest-without-votes",
                        "No vote of this meeting has a result.",
                        "",
                        OperatedMeeting::begin),
                of(
                        "vote-under-its-own-id",
                        "has not opened",
                        "votes",
                        m -> m.begin().added.put(ArchiveFile.ofVote(OperatedMeeting.ID), "")),
                of(
                        "title-over-another-hash",
                        "not those that the notice shows",
                        "notice",
                        m -> {
                            Item dearer = FEE.titled("A fee of 90");
                            m.hashOf = _ -> dearer.hash();
                            pass(m.begin(FEE).draft(dearer));
                        }));
    }

    private static void withPage(OperatedMeeting meeting, String shown) {
        String title = "Fees & <more>";
        twoVotes(meeting.forging(Kind.NOTICE, "title", title), _ -> {});
        meeting.added.put(
                ArchiveFile.PAGE.path(),
                ArchivePage.ofMeeting(
                        title,
                        Map.of(
                                OperatedVote.ID,
                                DISCHARGE.title(),
                                meeting.votes.getLast().id,
                                shown)));
    }
}
