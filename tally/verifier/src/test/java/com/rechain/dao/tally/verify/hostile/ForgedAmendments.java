package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.FIFTY;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.OTHER_TEXT;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.of;
import static com.rechain.dao.tally.verify.hostile.ForgedMeetings.pass;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.EVA;
import static com.rechain.dao.tally.verify.hostile.OperatedMeeting.FEE;

import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.hostile.OperatedMeeting.Item;
import java.util.List;

/** Meetings in which an operator forges an amendment, or the vote on it. */
final class ForgedAmendments {

    private ForgedAmendments() {}

    static List<HostileCase> all() {
        String notAccepted = "that no vote has accepted";
        return List.of(
                of(
                        "honest-adopted-by-chair",
                        "has amended an item without a vote.",
                        "",
                        m -> pass(m.draft(m.begin(FEE).amend(FEE, FIFTY, null)))),
                of(
                        "adopted-by-a-member",
                        "neither a vote nor a chair",
                        "officers",
                        m -> m.begin(FEE).forging(Kind.AMENDED, "by", EVA).amend(FEE, FIFTY, null)),
                of(
                        "fee-of-55",
                        notAccepted,
                        "notice",
                        m ->
                                pass(
                                        m.draft(
                                                m.begin(FEE)
                                                        .amend(
                                                                FEE,
                                                                "A fee of 55",
                                                                pass(m.amendment(FEE, FIFTY)))))),
                of(
                        "defeated-amendment-applied",
                        notAccepted,
                        "notice",
                        m ->
                                m.begin(FEE)
                                        .amend(
                                                FEE,
                                                FIFTY,
                                                m.amendment(FEE, FIFTY).open().finish())),
                of(
                        "amendment-of-another-text",
                        OTHER_TEXT,
                        "notice",
                        m -> m.begin(FEE).amend(FEE.titled("A fee of 90"), FIFTY, null)),
                of(
                        "amendment-ignored",
                        "accepted, and not applied",
                        "notice",
                        m -> {
                            pass(m.begin(FEE).amendment(FEE, FIFTY));
                            pass(m.draft(FEE));
                        }),
                of(
                        "amended-after-the-vote",
                        "amended after its vote",
                        "order",
                        m -> {
                            pass(m.begin(FEE).draft(FEE));
                            m.amend(FEE, FIFTY, null);
                        }),
                of(
                        "amendment-by-three-quarters",
                        "by simple majority",
                        "notice",
                        m -> amendUnder(m, FEE)),
                of(
                        "amendment-as-survey",
                        "by simple majority",
                        "notice",
                        m ->
                                pass(
                                        m.begin(FEE)
                                                .amendment(FEE, FIFTY)
                                                .with(vote ->
                                                        vote.rules =
                                                                Item.of("", "{'survey':true}")
                                                                        .rules()))),
                of(
                        "amendment-with-swapped-options",
                        "by simple majority",
                        "notice",
                        m ->
                                m.begin(FEE)
                                        .amend(
                                                FEE,
                                                FIFTY,
                                                pass(
                                                        m.amendment(FEE, FIFTY)
                                                                .with(vote ->
                                                                        vote.choices =
                                                                                vote.choices
                                                                                        .reversed())))),
                of(
                        "amendment-without-quorum",
                        "without the quorum",
                        "notice",
                        m ->
                                amendUnder(
                                        m,
                                        Item.of(
                                                "",
                                                "{'quorum':{'base':'CAST','comparison':'GE','amount':'0'}}"))));
    }

    private static void amendUnder(OperatedMeeting meeting, Item other) {
        HallVote vote = meeting.begin(FEE).amendment(FEE, FIFTY);
        vote.rules = other.rules();
        pass(meeting.draft(meeting.amend(FEE, FIFTY, pass(vote))));
    }
}
