package com.rechain.dao.tally.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.outcome.EmptySeats;
import com.rechain.dao.tally.rules.Rules;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Implements {@link VoteResult} on the result's JSON, so that new codes need no enum. */
record JsonResult(Rules rules, ObjectNode json) implements VoteResult {
    private record Check(Measure base, String measured, boolean isReached)
            implements ThresholdCheck {
        static ThresholdCheck of(JsonNode json) {
            return new Check(
                    Measure.of(json.path("base").asText()),
                    json.path("measured").asText(),
                    json.path("holds").booleanValue());
        }
    }

    @Override
    public Outcome outcome() {
        return Outcome.of(json.path("outcome").asText());
    }

    @Override
    public DecidingRule decidedBy() {
        return DecidingRule.of(json.path("decidedBy").asText());
    }

    @Override
    public List<Integer> winners() {
        return options("/winners");
    }

    @Override
    public List<Integer> tied() {
        return options("/tied");
    }

    @Override
    public List<Integer> secondRound() {
        return options("/election/secondRound");
    }

    @Override
    public Map<EmptySeatReason, Integer> emptySeats() {
        List<EmptySeats> empty = rules.isElection() ? EmptySeats.of(rules, json) : List.of();
        return empty.stream()
                .collect(
                        Collectors.toUnmodifiableMap(
                                seats -> EmptySeatReason.of(seats.reason().name()),
                                EmptySeats::seats));
    }

    @Override
    public List<BigDecimal> scores() {
        return json.path("scores")
                .valueStream()
                .map(option -> new BigDecimal(option.path("score").asText()))
                .toList();
    }

    @Override
    public long ballots() {
        return Long.parseLong(json.at("/cast/ballots").asText());
    }

    @Override
    public BigInteger castWeight() {
        return new BigInteger(json.at("/cast/weight").asText());
    }

    @Override
    public ThresholdCheck quorum() {
        return Check.of(json.path("quorum"));
    }

    @Override
    public Optional<ThresholdCheck> approval() {
        return json.optional("approval").map(Check::of);
    }

    @Override
    public String toJson() {
        return CanonicalJson.text(json);
    }

    @Override
    public String toString() {
        return toJson();
    }

    private List<Integer> options(String pointer) {
        return json.at(pointer).valueStream().map(JsonNode::asInt).toList();
    }
}
