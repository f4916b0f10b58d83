package com.rechain.dao.voting.counting.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Tally;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.record.CertifiedResult;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * A small sample vote for the API's documentation. Each ballot has a weight of ten.
 *
 * @param rules the rules that differ from the defaults of the system, as JSON
 * @param ballots the voters' choices, as a JSON array
 */
record ExampleVote(SystemName system, String rules, String ballots) {
    private static final BigInteger WEIGHT = BigInteger.TEN;
    private static final Instant START = Instant.parse("2026-03-02T09:00:00Z");
    private static final Instant END = Instant.parse("2026-03-09T09:00:00Z");

    static ExampleVote of(SystemName system) {
        return switch (system) {
            case BASIC, OPTIMISTIC -> new ExampleVote(system, "{}", "[1,1,1,2,3]");
            case SINGLE_CHOICE -> new ExampleVote(system, "{}", "[2,2,1,2,3]");
            case APPROVAL -> new ExampleVote(system, "{}", "[[1,3],[1],[1,2]]");
            case WEIGHTED, QUADRATIC ->
                    new ExampleVote(system, "{}", "[{\"1\":3,\"2\":1},{\"2\":1},{\"1\":1}]");
            case SCORE -> new ExampleVote(system, "{}", "[{\"1\":10,\"3\":4},{\"2\":7,\"3\":5}]");
            case BORDA, COPELAND, SCHULZE ->
                    new ExampleVote(system, "{}", "[[2,1,3],[[1,2],3],[2,3]]");
            case RANKED_CHOICE -> new ExampleVote(system, "{}", "[[3,1],[1,2],[2],[1],[2,1]]");
            case STV ->
                    new ExampleVote(
                            system,
                            "{\"method\":{\"seats\":\"2\"}}",
                            "[[1,2],[1,2],[1,3],[1],[2],[3]]");
            case BUDGET ->
                    new ExampleVote(
                            system,
                            "{\"method\":{\"budget\":\"100\",\"costs\":[\"70\",\"50\",\"30\"]}}",
                            "[[1,3],[1,2],[1,2,3]]");
        };
    }

    /** The first voter's choice. */
    JsonNode choice() {
        return choices().get(0);
    }

    String document() {
        List<String> options = options();
        Rules complete =
                Rules.parseWithDefaults(system, StrictJson.parse(rules).orElseThrow())
                        .orElseThrow();
        VotingSystem counting = VotingSystem.of(system);
        Tally tally = counting.emptyTally(options.size());
        for (JsonNode choice : choices()) {
            if (!(counting.check(choice, options.size(), complete)
                    instanceof BallotCheck.Valid(var valid))) {
                throw new IllegalStateException(
                        "not a valid ballot of %s: %s".formatted(system, choice));
            }
            tally.add(valid, WEIGHT);
        }
        Eligible eligible = new Eligible(WEIGHT.multiply(BigInteger.valueOf(8)), 8);
        return new CertifiedResult(id(1), id(2), options, complete, START, END, END)
                .document(
                        eligible,
                        Sha256.hex("electorate"),
                        counting.decide(tally, options.size(), complete, eligible));
    }

    private JsonNode choices() {
        return StrictJson.parse(ballots).orElseThrow();
    }

    private List<String> options() {
        return system == SystemName.BASIC || system == SystemName.OPTIMISTIC
                ? List.of("For", "Against", "Abstain")
                : List.of("Benches", "Lamps", "Trees");
    }

    private static UUID id(int number) {
        return UUID.fromString("0199c0de-0000-7000-8000-%012d".formatted(number));
    }
}
