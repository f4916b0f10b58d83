package com.rechain.dao.tally.verify.meeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.meeting.TextHash;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.ApprovalRule;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TieRule;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.ShownVote;
import com.rechain.dao.tally.verify.statement.Remark;
import com.rechain.dao.tally.verify.statement.Statements;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks that an agenda item's votes use the text and rules of the meeting's notice, as changed by
 * its amendments.
 */
final class AgendaItemCheck {

    /** The item in the notice; a missing node if it was added during the meeting. */
    private final JsonNode itemInNotice;

    private final Statements statements;
    private final Findings findings;
    private final Set<Remark> remarks = EnumSet.noneOf(Remark.class);
    private final List<Rules> amendmentRules = new ArrayList<>();
    private final Set<String> questions = new HashSet<>();
    private @Nullable String textHash;
    private @Nullable String rulesHash;
    private @Nullable AcceptedAmendment accepted;
    private @Nullable ShownVote firstRound;
    private boolean hasSecondRound;
    private boolean isAmended;
    private boolean hasCanceled;

    /** An amendment that won its vote. Applying it must be the item's next step. */
    private record AcceptedAmendment(UUID voteId, String newHash) {}

    AgendaItemCheck(JsonNode itemInNotice, Statements statements, Findings findings) {
        this.statements = statements;
        this.itemInNotice = itemInNotice;
        this.findings = findings;
        if (!itemInNotice.isMissingNode()) {
            textHash = itemInNotice.path("textHash").asText();
            rulesHash = itemInNotice.path("rulesHash").asText();
        }
    }

    /** Checks a vote with a result: on the motion, an amendment, or a second round. */
    void checkVote(JsonNode opened, ShownVote vote) {
        requireNoneAccepted();
        if (itemInNotice.isMissingNode()) {
            remarks.add(Remark.UNANNOUNCED);
        } else if (!itemInNotice.path("title").asText().equals(vote.title())) {
            findings.note("The notice has this item as: %s", itemInNotice.path("title").asText());
        }
        String question =
                opened.has("baseHash")
                        ? checkAmendment(opened, vote)
                        : opened.has("secondRoundOf")
                                ? checkSecondRound(opened, vote)
                                : checkMotion(vote);
        findings.require(
                !(opened.has("baseHash") && opened.has("secondRoundOf")),
                "A vote is both on an amendment and a second round.");
        remarks.forEach(remark -> statements.add(vote.id(), remark));
        if (!questions.add(question) || hasCanceled) {
            statements.add(vote.id(), Remark.REPEATED);
        }
        hasCanceled = false;
    }

    /** Records a canceled vote, so that the item's next vote counts as a repeat. */
    void recordCanceled() {
        requireNoneAccepted();
        hasCanceled = true;
    }

    void checkAmendedRecord(JsonNode record, Officers officers) {
        String newHash = Fields.text(record, "newHash");
        requireText(Fields.text(record, "oldHash"));
        remarks.add(record.hasNonNull("voteId") ? Remark.AMENDED : Remark.BY_CHAIR);
        if (record.hasNonNull("voteId")) {
            findings.require(
                    new AcceptedAmendment(Fields.id(record, "voteId"), newHash).equals(accepted)
                            && !record.hasNonNull("by"),
                    "An item was amended to a text that no vote has accepted.");
            accepted = null;
        } else {
            requireNoneAccepted();
            findings.require(
                    officers.isByCurrentChair(record),
                    "An item was amended by neither a vote nor a chair.");
            findings.note(
                    "The chair has amended an item without a vote: %s",
                    itemInNotice.path("title").asText("one that was added"));
            findings.caveat("The chair has amended an item without a vote.");
        }
        textHash = newHash;
        isAmended = true;
    }

    void finish() {
        requireNoneAccepted();
        if (firstRound != null && !hasSecondRound && SecondRoundCheck.isDue(firstRound)) {
            statements.add(firstRound.id(), Remark.ROUND_DUE);
        }
        if (firstRound == null && itemInNotice.hasNonNull("textHash")) {
            findings.note(
                    "This item of the notice was not decided: %s",
                    itemInNotice.path("title").asText());
            findings.caveat("An item of the notice was not decided.");
        }
    }

    private String checkMotion(ShownVote vote) {
        Rules rules = vote.rules();
        requireText(hash(vote, vote.frame().choices()));
        findings.require(
                isAmended
                        || itemInNotice.isMissingNode()
                        || (itemInNotice.path("title").asText().equals(vote.title())
                                && Fields.texts(itemInNotice, "choices")
                                        .equals(vote.frame().choices())),
                "The title or the options are not those that the notice shows.");
        findings.require(
                rulesHash == null || rulesHash.equals(rules.hash()),
                "The rules are not those that were announced.");
        rulesHash = rules.hash();
        if (!itemInNotice.isMissingNode()
                && !Fields.texts(itemInNotice, "choices").equals(vote.frame().choices())) {
            statements.add(vote.id(), Remark.OTHER_OPTIONS);
        }
        findings.require(
                amendmentRules.stream()
                        .allMatch(amendment ->
                                (amendment.quorum().equals(rules.quorum())
                                                || rules.quorum().base() == QuorumBase.AGAINST)
                                        && amendment.oneMemberOneVote() == rules.oneMemberOneVote()
                                        && amendment.delegation().equals(rules.delegation())),
                "An amendment was decided without the quorum, the weights or the proxies of its item.");
        // A repeated vote replaces all earlier rounds.
        firstRound = vote;
        hasSecondRound = false;
        return "motion";
    }

    private String checkAmendment(JsonNode opened, ShownVote vote) {
        Rules rules = vote.rules();
        String newHash = hash(vote, Fields.texts(opened, "newChoices"));
        requireText(Fields.text(opened, "baseHash"));
        findings.require(
                !newHash.equals(textHash),
                "An amendment changes nothing, so its vote was one on the item itself.");
        findings.note(
                "This is the vote on an amendment, whose options are %s.",
                Fields.texts(opened, "newChoices"));
        findings.require(
                rules.system() == SystemName.BASIC
                        && vote.frame().choices().equals(List.of("For", "Against", "Abstain"))
                        && ApprovalRule.SIMPLE_MAJORITY.equals(rules.approval())
                        && rules.ties() == TieRule.DEFEAT
                        && rules.minimumApproval() == null
                        && !rules.isSecret()
                        && !rules.provisions().survey()
                        && rules.provisions().veto() == null,
                "An amendment was not decided by simple majority.");
        amendmentRules.add(rules);
        statements.add(vote.id(), Remark.AMENDMENT);
        accepted =
                vote.outcome().equals(Verdict.SUCCEEDED.name())
                        ? new AcceptedAmendment(vote.id(), newHash)
                        : null;
        return newHash;
    }

    private String checkSecondRound(JsonNode opened, ShownVote vote) {
        UUID firstId = Fields.id(opened, "secondRoundOf");
        findings.note("This is the second round of %s.", firstId);
        statements.add(vote.id(), Remark.SECOND_ROUND);
        findings.require(
                firstRound != null
                        && firstRound.id().equals(firstId)
                        && SecondRoundCheck.follows(firstRound, vote),
                "The second round does not follow from the first.");
        hasSecondRound = true;
        return firstId.toString();
    }

    private void requireText(String hash) {
        findings.require(
                textHash == null || textHash.equals(hash),
                "The text is not that of the notice with its amendments.");
        textHash = hash;
    }

    private void requireNoneAccepted() {
        findings.require(accepted == null, "An amendment was accepted, and not applied.");
        accepted = null;
    }

    private static String hash(ShownVote vote, List<String> choices) {
        return TextHash.of(vote.title(), Sha256.hex(vote.body()), choices);
    }
}
