package com.rechain.dao.tally.secret;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Ciphertext;
import com.rechain.dao.tally.secret.group.Disjunction;
import com.rechain.dao.tally.secret.group.Disjunction.Claim;
import com.rechain.dao.tally.secret.group.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A question of a Belenios election. A ballot ticks {@code min} to {@code max} answers.
 *
 * @param blank whether a ballot can tick nothing, whatever {@code min} is
 */
public record Question(String text, List<String> answers, boolean blank, int min, int max) {
    public Question {
        answers = List.copyOf(answers);
    }

    static Question read(JsonNode json) {
        BrokenException.unless(
                !json.has("type"), "a question is of a kind whose answers are not added up");
        Question question =
                new Question(
                        Messages.text(json.path("question")),
                        Messages.list(json.path("answers"), Messages::text),
                        json.path("blank").asBoolean(),
                        Messages.number(json.path("min")),
                        Messages.number(json.path("max")));
        BrokenException.unless(
                !question.answers.isEmpty()
                        && 0 <= question.min
                        && question.min <= question.max
                        && question.max <= question.answers.size(),
                "a question has impossible limits");
        return question;
    }

    /** The number of its ciphertexts. The one that says "blank" comes first. */
    public int size() {
        return answers.size() + (blank ? 1 : 0);
    }

    JsonNode toJson() {
        ObjectNode json = Messages.object().set("answers", Messages.texts(answers));
        return (blank ? json.put("blank", true) : json)
                .put("min", min)
                .put("max", max)
                .put("question", text);
    }

    /**
     * The statements that an answer proves: for each ciphertext that it is 0 or 1; then that the
     * number of ticks is allowed; then, if it can be blank, that a blank one has no tick.
     *
     * @param voter the fingerprint of the election and the credential
     */
    List<Disjunction> statements(String voter, List<Ciphertext> choices) {
        List<Disjunction> all = new ArrayList<>();
        for (int i = 0; i < size(); i++) {
            all.add(
                    new Disjunction(
                            "prove|" + voter + "|" + choices.get(i) + "|",
                            List.of(new Claim(i, i + 1, 0), new Claim(i, i + 1, 1))));
        }
        String answer =
                voter
                        + "|"
                        + choices.stream()
                                .map(Ciphertext::toString)
                                .collect(Collectors.joining(","));
        Stream<Claim> allowed =
                IntStream.rangeClosed(min, max)
                        .mapToObj(ticks -> new Claim(blank ? 1 : 0, size(), ticks));
        if (blank) {
            all.add(
                    new Disjunction(
                            "bproof1|" + answer + "|",
                            Stream.concat(Stream.of(new Claim(0, 1, 1)), allowed).toList()));
            all.add(
                    new Disjunction(
                            "bproof0|" + answer + "|",
                            List.of(new Claim(0, 1, 0), new Claim(1, size(), 0))));
        } else {
            all.add(
                    new Disjunction(
                            "prove|"
                                    + answer
                                    + "|"
                                    + choices.stream().reduce(Ciphertext::plus).orElseThrow()
                                    + "|",
                            allowed.toList()));
        }
        return all;
    }
}
