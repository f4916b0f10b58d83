package com.rechain.dao.tally.verify.check;

import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;

/** Checks that the option labels and the log records' fields fit the kind of vote. */
final class VoteKindCheck {

    /** Voters choose and sign a label, but the count uses its position. */
    private static final List<String> SIDES = List.of("For", "Against", "Abstain", "Veto");

    private VoteKindCheck() {}

    static void run(ShownVote vote, RecordCheck records, Findings findings) {
        SystemName system = vote.rules().system();
        List<String> choices = vote.frame().choices();
        findings.require(
                (system != SystemName.BASIC && system != SystemName.OPTIMISTIC)
                        || choices.equals(SIDES.stream().limit(choices.size()).toList()),
                "The options are %s, but the count takes them as For, Against, Abstain and Veto, in this order.",
                choices);
        findings.require(
                CanonicalJson.text(Fields.json(vote.document())).equals(vote.document()),
                "The result is not canonical JSON.");
        boolean isOfMeeting = !records.field(Kind.PUBLISHED, "meetingId").isMissingNode();
        for (RecordCheck.Logged frozen : records.all(Kind.ELECTORATE)) {
            boolean hasExcluded = frozen.fields().has("excluded");
            findings.require(
                    vote.rules().token() != null || !frozen.fields().has("blockNumber"),
                    "The electorate is of a block, but the rules name no token.");
            findings.require(
                    hasExcluded == isOfMeeting
                            && (isOfMeeting
                                    || !(frozen.fields().has("registerHash")
                                            || frozen.fields().has("excludedWeight"))),
                    "The record ELECTORATE has the fields of another kind of vote.");
        }
    }
}
