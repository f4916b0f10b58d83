package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.rules.Rules;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Builds an election file's rules and electorate from the command line, or from the file. */
final class ElectionFileRules {
    private ElectionFileRules() {}

    static Rules rules(
            FileFormat format,
            ElectionMetadata election,
            BallotSummary ballots,
            TallyOptions options)
            throws IOException, BadFileException {
        ObjectNode rules = given(options);
        JsonNode seatsOfRules = WholeNumbers.normalizeChoice(rules.at("/method/seats"));
        int seats = options.number("--seats", 1, 499).orElse(seatsOfRules.asInt(election.seats()));
        String usual = rules.path("system").asText(defaultSystem(format, election, ballots, seats));
        String system = options.text("--system").orElse(usual).toLowerCase(Locale.ROOT);
        rules.put("system", system);
        if (seats != 1 && !system.equals("stv")) {
            throw BadFileException.at(
                    "--system",
                    "Only stv fills %d seats. Add --seats 1 to find one winner.".formatted(seats));
        }
        ObjectNode method = method(system, ballots);
        if (rules.get("method") instanceof ObjectNode asked) {
            method.setAll(asked);
        }
        if (system.equals("stv") && (seatsOfRules.isMissingNode() || seatsOfRules.isInt())) {
            method.put("seats", seats);
        }
        for (String mark : List.of("overvote", "duplicate")) {
            options.oneOf("--" + mark, "exhaust", "skip", "invalid")
                    .ifPresent(handling -> method.put(mark, handling.toUpperCase(Locale.ROOT)));
        }
        if (!method.isEmpty()) {
            rules.set("method", method);
        }
        return VoteFileFields.rules(rules);
    }

    private static String defaultSystem(
            FileFormat format, ElectionMetadata election, BallotSummary ballots, int seats) {
        if (seats > 1) {
            return "stv";
        }
        if (election.categories() > 0) {
            return election.categories() <= 2 ? "approval" : "schulze";
        }
        if (ballots.isRated()) {
            return "score";
        }
        // In BLT, equal ranks are mistakes (overvotes). In the other formats they are intended.
        return ballots.hasEqualRanks() && format != FileFormat.BLT ? "schulze" : "ranked-choice";
    }

    /** The settings in which these formats' conventions differ from a vote file's defaults. */
    private static ObjectNode method(String system, BallotSummary ballots) {
        ObjectNode method = JsonNodeFactory.instance.objectNode();
        return switch (system) {
            case "stv", "ranked-choice" -> method.put("skippedRanks", "500");
            case "approval" -> method.put("none", true);
            case "score" -> method.put("most", ballots.highestRating());
            default -> method;
        };
    }

    private static ObjectNode given(TallyOptions options) throws IOException, BadFileException {
        String value = options.text("--rules").orElse("{}");
        byte[] json =
                value.strip().startsWith("{")
                        ? value.getBytes(StandardCharsets.UTF_8)
                        : Files.readAllBytes(Path.of(value));
        Parsed<JsonNode> parsed = StrictJson.parse(json);
        if (parsed instanceof Parsed.Refused<JsonNode>(var faults)) {
            throw BadFileException.of("--rules", faults.getFirst());
        }
        if (parsed.orElseThrow() instanceof ObjectNode rules
                && (!rules.has("method") || rules.get("method").isObject())) {
            return rules;
        }
        throw BadFileException.at("--rules", "An object is expected, also for its method.");
    }

    /** Without options, the electorate is those who have voted. */
    static Eligibility eligible(Count total, TallyOptions options) throws BadFileException {
        Optional<String> voters = options.text("--eligible-voters");
        Optional<String> weight = options.text("--eligible-weight");
        boolean isOneEach = total.weight().equals(BigInteger.valueOf(total.ballots()));
        if (!isOneEach && voters.isPresent() && weight.isEmpty()) {
            throw BadFileException.at("--eligible-weight", "Ballots with weights need it too.");
        }
        return VoteFileFields.eligible(
                JsonNodeFactory.instance
                        .objectNode()
                        .put("weight", weight.or(() -> voters).orElse(total.weight().toString()))
                        .put(
                                "voters",
                                voters.or(() -> weight.filter(_ -> isOneEach))
                                        .orElse(Long.toString(total.ballots()))));
    }
}
