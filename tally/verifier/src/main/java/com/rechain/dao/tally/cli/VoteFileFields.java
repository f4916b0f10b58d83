package com.rechain.dao.tally.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.json.Coded;
import com.rechain.dao.tally.json.ObjectReader;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.UnicodeText;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads everything in a vote file except its ballots: the choices, the rules and the eligible
 * weight.
 */
final class VoteFileFields {
    private VoteFileFields() {}

    static List<String> choices(JsonNode given) throws BadFileException {
        if (!given.isArray()) {
            throw BadFileException.at("choices", "A list of labels is expected.");
        }
        List<String> labels = new ArrayList<>();
        for (JsonNode label : given) {
            String place = "choices[" + labels.size() + "]";
            if (!label.isTextual() || label.textValue().isBlank()) {
                throw BadFileException.at(place, "A label is expected: text that is not blank.");
            }
            if (!UnicodeText.isWellFormed(label.textValue())) {
                throw BadFileException.at(
                        place,
                        "The label contains an incomplete character, such as half of an emoji.");
            }
            labels.add(label.textValue());
        }
        return labels;
    }

    static Rules rules(JsonNode given) throws BadFileException {
        Optional<SystemName> system = Coded.find(SystemName.class, given.path("system").asText());
        if (system.isEmpty()) {
            throw BadFileException.at(
                    "rules.system",
                    "One of %s is expected.".formatted(Coded.codes(SystemName.class)));
        }
        return switch (Rules.parseWithDefaults(
                system.get(), WholeNumbers.normalizeSettings(given))) {
            case Parsed.Accepted<Rules>(Rules complete) -> complete;
            case Parsed.Refused<Rules>(var faults) ->
                    throw BadFileException.of("rules", faults.getFirst());
        };
    }

    static Eligibility eligible(JsonNode given) throws BadFileException {
        ObjectReader reader = ObjectReader.of(WholeNumbers.normalizeSettings(given));
        reader.only("weight", "voters", "represented", "proxyBallots", "withdrawn", "present");
        Optional<Present> present =
                reader.has("present")
                        ? reader.object("present").map(VoteFileFields::present)
                        : Optional.empty();
        Optional<BigInteger> weight = reader.sum("weight");
        Optional<Long> voters = reader.whole("voters", 0, Long.MAX_VALUE);
        long represented = count(reader, "represented");
        long proxyBallots = count(reader, "proxyBallots");
        List<Integer> withdrawn =
                reader.has("withdrawn") ? List.copyOf(reader.options("withdrawn")) : List.of();
        if (weight.isEmpty() || voters.isEmpty() || !reader.isFaultless()) {

            throw BadFileException.of("eligible", reader.faults().getFirst());
        }
        Eligibility eligible =
                new Eligible(weight.get(), voters.get(), represented)
                        .withProxyBallots(proxyBallots)
                        .withWithdrawn(withdrawn);
        return present.map(eligible::withAttendance).orElse(eligible);
    }

    /** Reads the field {@code urn}: the totals and the number of anonymous paper ballots. */
    static Sums urn(JsonNode given) throws BadFileException {
        ObjectReader reader =
                ObjectReader.of(WholeNumbers.normalizeSettings(given))
                        .only("totals", "blank", "weight", "ballots");
        Sums urn =
                new Sums(
                        reader.decimals("totals"),
                        reader.sum("blank").orElse(BigInteger.ZERO),
                        new Count(
                                reader.sum("weight").orElse(BigInteger.ZERO),
                                reader.whole("ballots", 0, Integer.MAX_VALUE).orElse(0L)));
        if (!reader.isFaultless()) {
            throw BadFileException.of("urn", reader.faults().getFirst());
        }
        return urn;
    }

    private static Present present(ObjectReader reader) {
        reader.only("voters", "weight");
        return new Present(
                reader.whole("voters", 0, Long.MAX_VALUE).orElse(0L),
                reader.sum("weight").orElse(BigInteger.ZERO));
    }

    private static long count(ObjectReader reader, String field) {
        return reader.has(field) ? reader.whole(field, 0, Long.MAX_VALUE).orElse(0L) : 0;
    }
}
