package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.record.RecordedBallot;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every log entry whose ballot the archive omits was replaced by its own voter. In the
 * log, each ballot follows a "label" that names its voter and revision, so the log itself
 * determines which ballots may be omitted.
 */
final class BallotRevisionCheck {
    private final VoteEntries entries;
    private final Findings findings;

    // The voter of each labelled ballot, indexed by entry number.
    private final @Nullable UUID[] voters;
    private final int[] revisions;
    private final int[] unlabelledBefore;

    /** The labels of the voters whose counted ballot has not been seen yet. */
    private final Map<UUID, Labels> unclaimed = new HashMap<>();

    /** The entries whose ballots the archive shows. */
    private final BitSet shownEntries = new BitSet();

    final ProxyBallotLabels holders = new ProxyBallotLabels();

    private record Labels(int last, int count) {}

    BallotRevisionCheck(VoteEntries entries, Findings findings) {
        this.entries = entries;
        this.findings = findings;
        voters = new UUID[entries.count()];
        revisions = new int[entries.count()];
        unlabelledBefore = new int[entries.count()];
    }

    void addLabel(int number, JsonNode label) {
        UUID voterId = Fields.id(label, "voterId");
        if (findings.require(
                entries.numberOf(Fields.text(label, "ballotHash")) == number + 1,
                "The label of a ballot of %s is not followed by that ballot.",
                voterId)) {
            holders.add(label);
            voters[number + 1] = voterId;
            revisions[number + 1] = Integer.parseInt(Fields.text(label, "revision"));
        }
    }

    /** Marks the labelled entries as accounted for. Call it after all records are read. */
    void explainLabelled(IntPredicate isOpenAt) {
        for (int number = 0; number < voters.length; number++) {
            UUID voterId = voters[number];
            if (voterId != null) {
                Labels before = unclaimed.get(voterId);
                findings.require(
                        !entries.isExplained(number) && isOpenAt.test(number),
                        "A ballot of %s was logged while the vote was not open, or is no ballot.",
                        voterId);
                findings.require(
                        revisions[number] > (before == null ? 0 : revisions[before.last()]),
                        "The log has the ballots of %s in the wrong order, or one of them twice.",
                        voterId);
                entries.explain(number);
                unclaimed.put(voterId, new Labels(number, before == null ? 1 : before.count() + 1));
            }
        }
    }

    /** Checks that a counted ballot is its voter's last one in the log. */
    void checkCountedBallot(int number, RecordedBallot ballot) {
        shownEntries.set(number);
        Labels labels = unclaimed.remove(ballot.voterId());
        boolean isLabelled = voters[number] != null;
        boolean isLast =
                isLabelled
                        ? labels != null
                                && labels.last() == number
                                && revisions[number] == ballot.revision()
                        : labels == null
                                || (labels.last() < number
                                        && revisions[labels.last()] < ballot.revision());
        if (findings.require(
                isLast,
                "The ballot of %s is not the last of this voter in the log: it was put back to an earlier one.",
                ballot.voterId())) {
            unlabelledBefore[number] =
                    ballot.revision()
                            - (labels == null ? 0 : labels.count())
                            - (isLabelled ? 0 : 1);
        }
    }

    /** Marks a replaced ballot's entry as opened if this receipt matches its label. */
    void markShown(ReceiptFields receipt) {
        RecordedBallot ballot = receipt.ballot();
        int number = entries.numberOf(receipt.hash());
        if (receipt.hasItsHash()
                && number >= 0
                && ballot.voterId().equals(voters[number])
                && ballot.revision() == revisions[number]) {
            shownEntries.set(number);
        }
    }

    /**
     * Requires the archive to show every replaced ballot. Otherwise a label could disguise a record
     * with a second key, which a voter's device would trust.
     */
    void requireAllShown() {
        IntStream.range(0, voters.length)
                .filter(number -> voters[number] != null && !shownEntries.get(number))
                .forEach(number ->
                        findings.add(
                                "The archive does not show what the log has as a replaced ballot of %s. It could be a second key.",
                                voters[number]));
    }

    /**
     * Returns the number of replaced ballots that have no label. These can only be counted.
     *
     * @param isWhole whether the log has all ballots of the vote
     */
    long finish(boolean isWhole) {
        unclaimed
                .keySet()
                .forEach(voterId ->
                        findings.add(
                                "The log has a ballot of %s, and the archive has none: a ballot was dropped.",
                                voterId));
        long unlabelled = 0;
        long unexplained = 0;
        boolean inOrder = true;
        for (int number = 0; number < voters.length; number++) {
            unlabelled += entries.isExplained(number) ? 0 : 1;
            unexplained += entries.isExplained(number) ? -unlabelledBefore[number] : 1;
            inOrder &= unexplained >= 0 || !isWhole;
            unexplained = Math.max(unexplained, 0);
        }
        findings.require(
                unexplained == 0,
                "The log has %d entries of this vote that the archive does not explain: a ballot was dropped, changed, or put back to an earlier one.",
                unexplained);
        findings.require(inOrder, "A ballot replaces more ballots than the log has before it.");
        return unlabelled;
    }
}
