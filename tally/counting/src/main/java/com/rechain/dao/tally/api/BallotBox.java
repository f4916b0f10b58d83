package com.rechain.dao.tally.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.engine.VoteCount;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.UnicodeText;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the ballots of one vote. The order of additions, removals and merges does not change the
 * result. Not thread-safe: give each thread its own box, and merge them.
 */
public final class BallotBox {
    private final VoteRules rules;
    private final List<String> labels;
    private final VoteCount count;

    private BallotBox(VoteRules rules, List<String> labels) {
        this.rules = rules;
        this.labels = List.copyOf(labels);
        InvalidInputException.valueOf(rules.rules.checkOptions(labels.size()));
        if (!labels.stream().allMatch(UnicodeText::isWellFormed)) {
            throw InvalidInputException.at(
                    "choices", "well-formed-text", "A label contains an incomplete character.");
        }
        count = new VoteCount(rules.rules, labels.size());
    }

    /**
     * Creates an empty box for the options with these labels.
     *
     * @throws InvalidInputException if the rules do not allow this number of options
     */
    public static BallotBox of(VoteRules rules, List<String> labels) {
        return new BallotBox(rules, labels);
    }

    /**
     * Counts a ballot.
     *
     * @throws InvalidInputException if the ballot breaks the rules; the box is then unchanged
     */
    public void add(Ballot ballot) {
        add(ballot, Count.ofOne(ballot.weight));
    }

    /** Removes a ballot that was added earlier with the same choice and weight. */
    public void remove(Ballot ballot) {
        add(ballot, Count.ofOne(ballot.weight).negated());
    }

    private void add(Ballot ballot, Count change) {
        Optional<Fault> fault = count.add(ballot.choice, change);
        if (fault.isPresent()) {
            throw new InvalidInputException(List.of(fault.get()));
        }
    }

    /** Adds the ballots of another box with the same rules and options. */
    public void merge(BallotBox other) {
        if (other == this || !rules.equals(other.rules) || !labels.equals(other.labels)) {
            throw InvalidInputException.at(
                    "", "same-vote", "Another box with the same rules and options is expected.");
        }
        count.tally().merge(other.count.tally());
    }

    /** Whether the vote may end now under its {@code ending} rules, such as a super-quorum. */
    public boolean canEndEarly(Electorate electorate) {
        return count.canEndEarly(electorate.eligibility);
    }

    /**
     * Computes the result from the ballots so far. You can still add ballots afterwards.
     *
     * @throws InvalidInputException if the ballots contradict the electorate, or if more ballots
     *     were removed than added
     */
    public VoteResult result(Electorate electorate) {
        return decide(electorate, null);
    }

    /**
     * Computes the result including paper ballots. Throws if totals are not enough for the voting
     * system, as with rankings.
     */
    public VoteResult result(Electorate electorate, PaperTotals paper) {
        return decide(electorate, paper.sums);
    }

    private VoteResult decide(Electorate electorate, @Nullable Sums paper) {
        if (!count.tally().counters().values().stream().allMatch(BallotBox::isPossible)) {
            throw InvalidInputException.at(
                    "ballots", "not-added", "A ballot was removed that was never added.");
        }
        Parsed<ObjectNode> result = count.result(labels, electorate.eligibility, paper);
        return new JsonResult(rules.rules.base(), InvalidInputException.valueOf(result));
    }

    /** Detects a wrong removal: a counter needs a ballot, and a weight of 1 or more for each. */
    private static boolean isPossible(Count counter) {
        return counter.ballots() > 0
                && counter.weight().compareTo(BigInteger.valueOf(counter.ballots())) >= 0;
    }
}
