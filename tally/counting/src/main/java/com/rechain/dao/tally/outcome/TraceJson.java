package com.rechain.dao.tally.outcome;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Function;

/** Writes a {@link Trace}, which shows how the scores were calculated, as JSON. */
final class TraceJson {

    private TraceJson() {}

    static void write(Trace trace, ObjectNode target) {
        switch (trace) {
            case Trace.Summed() -> {}
            case Trace.Rounds(var quota, var rounds) -> {
                if (quota != null) {
                    target.put("quota", quota.toString());
                }
                ArrayNode array = target.putArray("rounds");
                rounds.forEach(round -> write(round, array.addObject()));
            }
            case Trace.Pairs(var preferred) ->
                    matrix(target.putArray("pairs"), preferred, BigInteger::toString);
            case Trace.Paths(var preferred, var strongest, var dropped) -> {
                matrix(target.putArray("pairs"), preferred, BigInteger::toString);
                matrix(target.putArray("paths"), strongest, Object::toString);
                if (!dropped.isEmpty()) {
                    ArrayNode array = target.putArray("dropped");
                    dropped.forEach((option, why) ->
                            array.addObject().put("choice", option).put("by", why.name()));
                }
            }
            case Trace.Election(int seats, var blank, var tooFew) ->
                    tooFew.forEach(
                            target.putObject("election")
                                            .put("seats", seats)
                                            .put("blank", blank.toString())
                                            .putArray("tooFew")
                                    ::add);
            case Trace.Spending(var offers) -> {
                ArrayNode array = target.putArray("spending");
                offers.forEach(offer -> write(offer, array.addObject()));
            }
        }
    }

    private static void write(Trace.Round round, ObjectNode target) {
        ArrayNode standing = target.putArray("standing");
        round.standing()
                .forEach(option ->
                        standing.addObject()
                                .put("choice", option.option())
                                .put("weight", option.weight().toString()));
        target.put("continuing", round.continuing().toString());
        target.putObject("inactive")
                .put("exhausted", round.inactive().exhausted().toString())
                .put("overvoted", round.inactive().overvoted().toString())
                .put("repeated", round.inactive().repeated().toString())
                .put("skipped", round.inactive().skipped().toString());
        round.eliminated().forEach(target.putArray("eliminated")::add);
        round.elected().forEach(target.putArray("elected")::add);
        Trace.Transfer transfer = round.transfer();
        if (transfer != null) {
            target.putObject("transfer")
                    .put("choice", transfer.option())
                    .put("surplus", transfer.surplus().toString())
                    .put("share", transfer.share().toString());
        }
        tieBreak(round.tieBreak(), target);
    }

    private static void write(Trace.Offer offer, ObjectNode target) {
        target.put("choice", offer.option())
                .put("support", offer.support().toString())
                .put("cost", offer.cost().toString())
                .put("left", offer.left().toString())
                .put("answer", offer.answer().name());
        tieBreak(offer.tieBreak(), target);
    }

    private static void tieBreak(String tieBreak, ObjectNode target) {
        if (!tieBreak.isEmpty()) {
            target.put("tieBreak", tieBreak);
        }
    }

    private static <T> void matrix(ArrayNode target, List<List<T>> rows, Function<T, String> text) {
        rows.forEach(row -> {
            ArrayNode array = target.addArray();
            row.forEach(value -> array.add(text.apply(value)));
        });
    }
}
