package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.ballot.Weights;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Counts the ballots of a vote file one by one, or rejects them with the rule that they break. */
final class BallotCounter {
    private final Rules rules;
    private final Eligibility eligible;
    private final int options;
    private final VotingSystem system;
    private final Tally tally;
    private final RejectedBallots rejected;
    private @Nullable Urn urn;
    private Count inUrn = Count.ZERO;
    private long position;

    /**
     * @param placeFormat how the warning names a position, such as {@code line %d}
     */
    BallotCounter(Rules rules, Eligibility eligible, int options, String placeFormat) {
        rejected = new RejectedBallots(placeFormat);
        this.rules = rules;
        this.eligible = eligible;
        this.options = options;
        system = VotingSystem.of(rules.system());
        tally = system.emptyTally(options);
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
            add(WholeNumbers.inChoice(choice), count)
                    .ifPresent(broken -> reject(position, count, broken));
        }
        position++;
    }

    /** Counts a choice, or returns the rule that it breaks. */
    Optional<Fault> add(JsonNode choice, Count count) {
        return switch (system.check(choice, options, rules)) {
            case BallotCheck.Valid(var valid) -> {
                tally.add(valid, count);
                yield Optional.empty();
            }
            case BallotCheck.Invalid(Fault broken) -> Optional.of(broken);
        };
    }

    void addUrn(Sums counted) throws BadFileException {
        urn = new Urn(counted.options(), counted.blank());
        inUrn = counted.cast();
        List<Fault> faults = urn.faults(rules, options, inUrn.weight());
        if (!faults.isEmpty()) {
            throw BadFileException.of("urn", faults.getFirst());
        }
    }

    void reject(long place, Count count, Fault broken) {
        rejected.add(place, count, broken);
    }

    /** The result, with a warning if ballots were rejected. */
    CountResult counted(List<String> choices) throws BadFileException {
        requireEligible(tally.total().plus(inUrn));
        requirePresent(tally.total().plus(inUrn));
        if (!rules.candidates(options).containsAll(eligible.withdrawn())) {
            throw BadFileException.at(
                    "eligible.withdrawn",
                    "Only candidates of an election with seats can withdraw.");
        }
        Decision decision =
                urn == null
                        ? system.decide(tally, options, rules, eligible)
                        : urn.decide(rules, tally, inUrn, eligible);
        ObjectNode result = ResultJson.of(rules, choices, eligible, Ruling.counted(decision));
        result.put("decidedBy", DecidedBy.of(result).name());
        rejected.write(result.putArray("rejected"));
        return new CountResult(result, rejected.warning(tally.total()));
    }

    private void requirePresent(Count cast) throws BadFileException {
        Present present = eligible.attendance().orElse(null);
        if (present == null && rules.countsPresent()) {
            throw BadFileException.at(
                    "eligible.present",
                    "The rules count those present. Give their voters and weight.");
        }
        if (present != null
                && (present.weight().compareTo(cast.weight()) < 0
                        || present.weight().compareTo(eligible.weight()) > 0
                        || present.voters() < eligible.present(cast)
                        || present.voters() > eligible.voters())) {
            throw BadFileException.at(
                    "eligible.present",
                    "Those present must be at least those with a ballot, and at most the eligible.");
        }
    }

    private void requireEligible(Count cast) throws BadFileException {
        if (cast.weight().compareTo(eligible.weight()) > 0) {
            throw BadFileException.at(
                    "eligible.weight",
                    "%s is less than the weight of the ballots, which is %s."
                            .formatted(eligible.weight(), cast.weight()));
        }
        if (eligible.proxyBallots() > cast.ballots()) {
            throw BadFileException.at(
                    "eligible.proxyBallots",
                    "%d is more than the number of ballots, which is %d."
                            .formatted(eligible.proxyBallots(), cast.ballots()));
        }
        if (eligible.present(cast) > eligible.voters()) {
            throw BadFileException.at(
                    "eligible.voters",
                    "%d is less than the number of ballots, which is %d."
                            .formatted(eligible.voters(), eligible.present(cast)));
        }
        long absent = eligible.voters() - eligible.present(cast);
        if (eligible.represented() > absent) {
            throw BadFileException.at(
                    "eligible.represented",
                    "%d is more than the number of voters without a ballot, which is %d."
                            .formatted(eligible.represented(), absent));
        }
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
