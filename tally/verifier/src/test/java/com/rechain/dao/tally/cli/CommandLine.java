package com.rechain.dao.tally.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.rules.Rules;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/** Checks that the command line counts a vote with the same result as the library. */
public final class CommandLine {

    private CommandLine() {}

    /** Ballots with the same choice and weight, valid or not. */
    public record Ballots(JsonNode choice, BigInteger weight, int count) {}

    /**
     * Asserts that the command line comes to the same result as the library. Cases without an
     * electorate get as many voters as ballots.
     */
    public static void assertSame(
            Rules rules, int options, Eligible known, List<Ballots> ballots, Decision decision) {
        Eligible eligible =
                new Eligible(
                        known.weight().max(decision.cast().weight()),
                        Math.max(known.voters(), decision.cast().ballots()));
        List<String> labels =
                IntStream.rangeClosed(1, options).mapToObj(option -> "Option " + option).toList();
        ObjectNode expected = ResultJson.of(rules, labels, eligible, decision);

        ObjectNode result = count(file(rules, labels, eligible, ballots));
        JsonNode rejected = result.remove("rejected");
        assertThat(result.remove("decidedBy").asText()).isEqualTo(DecidedBy.of(expected).name());

        assertThat(CanonicalJson.text(result)).isEqualTo(CanonicalJson.text(expected));
        assertThat(rejected).allSatisfy(one -> assertThat(one.path("rule").asText()).isNotBlank());
        long given = ballots.stream().mapToLong(Ballots::count).sum();
        long refused = 0;
        for (JsonNode one : rejected) {
            refused += one.path("ballots").asLong();
        }
        assertThat(decision.cast().ballots() + refused).isEqualTo(given);
    }

    private static String file(
            Rules rules, List<String> labels, Eligible eligible, List<Ballots> ballots) {
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        labels.forEach(file.putArray("choices")::add);
        file.set("rules", rules.toJson());
        file.putObject("eligible")
                .put("weight", eligible.weight().toString())
                .put("voters", Long.toString(eligible.voters()));
        ArrayNode list = file.putArray("ballots");
        for (Ballots alike : ballots) {
            ObjectNode ballot = list.addObject();
            ballot.set("choice", alike.choice());
            ballot.put("weight", alike.weight().toString()).put("count", alike.count());
        }
        return file.toString();
    }

    /** The canonical result of a vote file's text. */
    static String resultOf(String text) throws BadFileException, IOException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return CanonicalJson.text(VoteFile.count(() -> new ByteArrayInputStream(utf8)).result());
    }

    private static ObjectNode count(String file) {
        try {
            return (ObjectNode) StrictJson.parse(resultOf(file)).orElseThrow();
        } catch (BadFileException | IOException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }
}
