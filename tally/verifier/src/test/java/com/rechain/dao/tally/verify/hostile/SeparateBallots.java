package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.of;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.ADA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.BEN;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FEE;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.GUS;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.JO;

import com.rechain.dao.tally.record.BallotLabel;
import com.rechain.dao.tally.record.HolderBallot;
import com.rechain.dao.tally.record.RecordedBallot;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Meetings in which a proxy holder casts a separate ballot for a giver, honestly or not. */
final class SeparateBallots {
    private static final OperatedMeeting.Item FINAL =
            OperatedMeeting.Item.of("A final vote", "{'changeOfVote':'NONE'}");
    private static final String NO_PROXY = "without holding that whole proxy";

    private SeparateBallots() {}

    static List<HostileCase> all() {
        return List.of(
                of(
                        "honest-separate-ballot",
                        "Proxies that officers entered: Weight 5, members: 3.",
                        "",
                        m ->
                                castFor(castFor(open(m, FEE), ADA, GUS, "3"), ADA, GUS, "2")
                                        .cast("1", ADA)
                                        .finish()),
                of(
                        "honest-own-ballot-over-separate",
                        "VERIFIED",
                        "",
                        m -> {
                            HallVote vote = castFor(open(m, FINAL), ADA, GUS, "2");
                            arrive(m);
                            vote.cast("1", GUS).finish();
                        }),
                of(
                        "honest-paper-over-separate",
                        "VERIFIED",
                        "",
                        m -> {
                            HallVote vote = castFor(open(m, FINAL), ADA, GUS, "2");
                            arrive(m);
                            vote.close().sheet(Map.of(GUS, "1")).attend().certify();
                        }),
                of(
                        "separate-ballot-by-another-holder",
                        NO_PROXY,
                        "proxies",
                        m -> castFor(open(m, FEE), BEN, GUS, "2").finish()),
                of(
                        "separate-ballot-without-a-proxy",
                        NO_PROXY,
                        "proxies",
                        m -> castFor(open(m, FEE), ADA, JO, "2").finish()),
                of(
                        "separate-ballot-over-own",
                        "has replaced the own ballot",
                        "invalid",
                        m -> {
                            HallVote vote = open(m, FEE);
                            arrive(m);
                            castFor(vote.cast("1", GUS), ADA, GUS, "2").finish();
                        }),
                of(
                        "separate-ballot-changed",
                        "has changed the vote",
                        "invalid",
                        m ->
                                castFor(castFor(open(m, FINAL), ADA, GUS, "1"), ADA, GUS, "2")
                                        .finish()),
                of(
                        "separate-ballot-after-the-holders",
                        "weight of a giver twice",
                        "invalid",
                        m -> castFor(open(m, FINAL).cast("1", ADA), ADA, GUS, "2").finish()),
                of(
                        "own-ballot-labelled-as-separate",
                        "disagree on who has cast",
                        "ballot",
                        m -> {
                            HallVote vote = open(m, FEE);
                            arrive(m);
                            log(vote, vote.ballot(GUS, "1", 1), ADA).finish();
                        }),
                of(
                        "own-paper-set-aside-for-separate",
                        "has no own ballot",
                        "paper",
                        m -> {
                            HallVote vote = castFor(open(m, FEE), ADA, GUS, "2");
                            arrive(m);
                            vote.close().sheet(Map.of(BEN, "1"), GUS).attend().certify();
                        }));
    }

    private static HallVote open(OperatedMeeting meeting, OperatedMeeting.Item item) {
        return meeting.begin(item).draft(item).open();
    }

    /** Gus comes while the vote is open. */
    private static void arrive(OperatedMeeting meeting) {
        meeting.now = meeting.now.plusSeconds(10);
        meeting.in(GUS);
    }

    private static HallVote castFor(HallVote vote, UUID holderId, UUID giverId, String choice) {
        RecordedBallot before = vote.ballots.get(giverId);
        RecordedBallot ballot =
                vote.ballot(giverId, choice, before == null ? 1 : before.revision() + 1);
        vote.castBy.put(ballot, holderId);
        return log(vote, ballot, holderId);
    }

    private static HallVote log(HallVote vote, RecordedBallot ballot, UUID holderId) {
        vote.appendText(
                HolderBallot.label(
                        new BallotLabel(
                                vote.id,
                                ballot.voterId(),
                                ballot.revision(),
                                ballot.nonce(),
                                vote.hashOf(ballot)),
                        holderId));
        vote.count(ballot);
        return vote;
    }
}
