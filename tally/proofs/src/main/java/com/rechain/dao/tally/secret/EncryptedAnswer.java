package com.rechain.dao.tally.secret;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.group.Ciphertext;
import com.rechain.dao.tally.secret.group.Disjunction;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Proof;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A ballot's encrypted answer to one question: a 0 or 1 ("tick") for each option.
 *
 * @param proofs one for each of {@link Question#statements}
 */
record EncryptedAnswer(Question question, List<Ciphertext> choices, List<List<Proof>> proofs) {

    static EncryptedAnswer of(
            Election election, String voter, Question question, List<Integer> ticks) {
        List<Disjunction.Opening> openings =
                ticks.stream()
                        .map(tick -> new Disjunction.Opening(Scalars.random(), tick))
                        .toList();
        List<Ciphertext> choices =
                openings.stream()
                        .map(one ->
                                new Ciphertext(
                                        Point.of(one.random()),
                                        election.multiples()
                                                .apply(one.random())
                                                .plus(Point.of(BigInteger.valueOf(one.value())))))
                        .toList();
        return new EncryptedAnswer(
                question,
                choices,
                question.statements(voter, choices).stream()
                        .map(statement -> statement.prove(openings, election.multiples()))
                        .toList());
    }

    static EncryptedAnswer read(Question question, JsonNode json) {
        List<List<Proof>> proofs =
                new ArrayList<>(
                        Messages.list(
                                json.path("individual_proofs"),
                                question.size(),
                                EncryptedAnswer::steps));
        proofs.add(steps(json.path("overall_proof")));
        if (question.blank()) {
            proofs.add(steps(json.path("blank_proof")));
        }
        return new EncryptedAnswer(
                question,
                Messages.list(
                        json.path("choices"),
                        question.size(),
                        choice -> Ciphertext.read(choice, Point::parse)),
                proofs);
    }

    boolean isProved(Election election, String voter) {
        List<Disjunction> statements = question.statements(voter, choices);
        return IntStream.range(0, statements.size())
                .allMatch(
                        i -> statements.get(i).isProvedBy(proofs.get(i), choices, election.key()));
    }

    JsonNode toJson() {
        int size = question.size();
        ObjectNode json =
                Messages.object().set("choices", Messages.array(choices, Ciphertext::toJson));
        json.set(
                "individual_proofs",
                Messages.array(proofs.subList(0, size), EncryptedAnswer::toJson));
        json.set("overall_proof", toJson(proofs.get(size)));
        return question.blank() ? json.set("blank_proof", toJson(proofs.get(size + 1))) : json;
    }

    private static List<Proof> steps(JsonNode json) {
        return Messages.list(json, Proof::read);
    }

    private static JsonNode toJson(List<Proof> steps) {
        return Messages.array(steps, Proof::toJson);
    }
}
