package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Weights;
import com.rechain.dao.tally.engine.ExtendedRules;
import com.rechain.dao.tally.engine.VoteCount;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts the ballots of a vote file one by one, or rejects them with the rule that they break. */
final class BallotCounter {
    private final Eligibility eligible;
    private final VoteCount votes;
    private final RejectedBallots rejected;
    private @Nullable Sums urn;
    private long position;

    /**
     * @param placeFormat how the warning names a position, such as {@code line %d}
     */
    BallotCounter(Rules rules, Eligibility eligible, int options, String placeFormat) {
        rejected = new RejectedBallots(placeFormat);
        this.eligible = eligible;
        votes = new VoteCount(new ExtendedRules(rules, Map.of()), options);
    }

    void add(JsonNode ballot) throws BadFileException {
        String place = "ballots[" + position + "]";
        Count count = count(ballot, place);
        JsonNode choice = ballot.path("choice");
        if (choice.isMissingNode()) {
            throw BadFileException.at(place + ".choice", "This field is required.");
        }
        // Most files have plain integers, so a choice is only rewritten if it is not valid.
        if (add(choice, count).isPresent()) {
            add(WholeNumbers.normalizeChoice(choice), count)
                    .ifPresent(broken -> reject(position, count, broken));
        }
        position++;
    }

    /** Counts a choice, or returns the rule that it breaks. */
    Optional<Fault> add(JsonNode choice, Count count) {
        return votes.add(choice, count);
    }

    void addUrn(Sums totals) {
        urn = totals;
    }

    void reject(long place, Count count, Fault broken) {
        rejected.add(place, count, broken);
    }

    /** The result, with a warning if ballots were rejected. */
    CountResult result(List<String> choices) throws BadFileException {
        Parsed<ObjectNode> decided = votes.result(choices, eligible, urn);
        if (decided instanceof Parsed.Refused<ObjectNode>(var faults)) {
            throw BadFileException.at(faults.getFirst().place(), faults.getFirst().message());
        }
        ObjectNode result = decided.orElseThrow();
        rejected.write(result.putArray("rejected"));
        return new CountResult(result, rejected.warning(votes.tally().total()));
    }

    private static Count count(JsonNode ballot, String place) throws BadFileException {
        if (!ballot.isObject()) {
            throw BadFileException.at(place, "An object is expected.");
        }
        for (Map.Entry<String, JsonNode> field : ballot.properties()) {
            switch (field.getKey()) {
                case "choice", "weight", "count" -> {}
                default ->
                        throw BadFileException.at(
                                place + "." + field.getKey(),
                                "This field is not known. Use only choice, weight, count.");
            }
        }
        BigInteger weight = weight(ballot.get("weight"), place);
        long count = times(ballot.get("count"), place);
        return new Count(weight.multiply(BigInteger.valueOf(count)), count);
    }

    private static BigInteger weight(@Nullable JsonNode given, String place)
            throws BadFileException {
        if (given == null) {
            return BigInteger.ONE;
        }
        return WholeNumbers.of(given)
                .filter(weight -> weight.signum() > 0 && weight.compareTo(Weights.MAX) <= 0)
                .orElseThrow(() ->
                        BadFileException.at(
                                place + ".weight",
                                "A whole number above zero of at most 38 digits, without separators, is expected."));
    }

    private static long times(@Nullable JsonNode given, String place) throws BadFileException {
        if (given == null) {
            return 1;
        }
        return WholeNumbers.of(given)
                .filter(count -> count.signum() > 0 && count.bitLength() < Integer.SIZE)
                .orElseThrow(() ->
                        BadFileException.at(
                                place + ".count", "A whole number above zero is expected."))
                .longValue();
    }
}
