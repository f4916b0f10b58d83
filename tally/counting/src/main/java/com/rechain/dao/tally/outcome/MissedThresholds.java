package com.rechain.dao.tally.outcome;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.exact.Rational;
import com.rechain.dao.tally.outcome.Ground.Rule;
import com.rechain.dao.tally.rules.DefaultOption;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds which threshold each losing option of an election or a budget vote missed. The result
 * document only says that an option has too few votes.
 */
record MissedThresholds(Rules rules, JsonNode result) {

    List<Ground> all() {
        // Return early: other systems can have fractional scores, which this class cannot parse.
        if (tooFew().isEmpty()) {
            return List.of();
        }
        List<Integer> voted = tooFew().stream().filter(one -> votes(one).signum() > 0).toList();
        Rule withoutSupport =
                defaultOptionVotes().signum() > 0 ? Rule.DEFAULT_OPTION : Rule.NO_VOTE;
        return List.of(
                ground(
                        withoutSupport,
                        tooFew(),
                        one -> votes(one).compareTo(defaultOptionVotes()) <= 0),
                ground(Rule.MAJORITY, voted, one -> isMissed(bars(one).approval())),
                ground(Rule.MINIMUM, voted, one -> isMissed(bars(one).minimum())));
    }

    /** The options with too few votes. Empty if all seats are filled: they were just outvoted. */
    private List<Integer> tooFew() {
        JsonNode election = result.path("election");
        boolean hasEmptySeats =
                result.path("tied").isEmpty()
                        && result.path("winners").size() < election.path("seats").asInt();
        Stream<Integer> unapproved =
                result.path("spending")
                        .valueStream()
                        .filter(offer ->
                                offer.path("answer")
                                        .asText()
                                        .equals(Trace.Answer.NOT_APPROVED.name()))
                        .map(offer -> offer.path("choice").asInt());
        return hasEmptySeats ? Ground.numbers(election.path("tooFew")) : unapproved.toList();
    }

    private Bars bars(int option) {
        Count cast = new Count(number("/cast/weight"), number("/cast/ballots").longValue());
        BigInteger blank = number("/election/blank");
        BigInteger against = cast.weight().subtract(blank).subtract(votes(option));
        Eligibility eligible = eligible();
        return Bars.of(
                rules,
                new Measures(
                        Rational.of(votes(option)),
                        Rational.of(against),
                        Rational.ZERO,
                        Rational.of(blank),
                        cast,
                        eligible),
                eligible);
    }

    private Eligibility eligible() {
        Eligible all =
                new Eligible(number("/eligible/weight"), number("/eligible/voters").longValue());
        return result.path("eligible").has("present")
                ? all.withAttendance(
                        new Present(
                                number("/eligible/present/voters").longValue(),
                                number("/eligible/present/weight")))
                : all;
    }

    private BigInteger defaultOptionVotes() {
        DefaultOption none = rules.provisions().defaultOption();
        return none == null ? BigInteger.ZERO : votes(none.among(result.path("scores").size()));
    }

    private BigInteger votes(int option) {
        return number("/scores/" + (option - 1) + "/score");
    }

    private BigInteger number(String pointer) {
        return new BigInteger(result.at(pointer).asText("0"));
    }

    private static Ground ground(Rule rule, List<Integer> options, Predicate<Integer> applies) {
        return new Ground(rule, options.stream().filter(applies).toList());
    }

    private static boolean isMissed(Optional<Arithmetic> bar) {
        return bar.filter(one -> !one.holds()).isPresent();
    }
}
