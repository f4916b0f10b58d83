package com.rechain.dao.tally.secret;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Belenios election: a secret vote's public key and questions. Ballots sign its hash. */
public final class Election {
    public static final String GROUP = "Ed25519";

    private final String text;
    private final String fingerprint;
    private final String uuid;
    private final String description;
    private final Point key;
    private final Function<BigInteger, Point> multiples;
    private final List<Question> questions;

    private Election(String text) {
        JsonNode json = Messages.parse(text);
        BrokenException.unless(
                Messages.number(json.path("version")) == 1
                        && json.path("group").asText().equals(GROUP),
                "the election is not of version 1 in the group Ed25519");
        this.text = text;
        fingerprint = Messages.fingerprint(text);
        uuid = Messages.text(json.path("uuid"));
        description = Messages.text(json.path("description"));
        key = Messages.point(json.path("public_key"));
        BrokenException.unless(!key.equals(Point.ZERO), "the key of the election hides nothing");
        multiples = key.multiples();
        questions = Messages.list(json.path("questions"), Question::read);
    }

    public static Election parse(String text) {
        return new Election(text);
    }

    static Election of(
            String uuid, String name, String description, Point key, List<Question> questions) {
        ObjectNode json =
                Messages.object()
                        .put("version", 1)
                        .put("description", description)
                        .put("name", name)
                        .put("group", GROUP)
                        .put("public_key", key.toString());
        json.set("questions", Messages.array(questions, Question::toJson));
        return parse(json.put("uuid", uuid).toString());
    }

    public String text() {
        return text;
    }

    public String fingerprint() {
        return fingerprint;
    }

    public String uuid() {
        return uuid;
    }

    public String description() {
        return description;
    }

    public Point key() {
        return key;
    }

    public List<Question> questions() {
        return questions;
    }

    /** The number of ciphertexts in a ballot. */
    public int size() {
        return questions.stream().mapToInt(Question::size).sum();
    }

    /** Reads nested JSON lists, one per question, into one flat list. */
    public <T> List<T> flatten(JsonNode lists, Function<JsonNode, T> reader) {
        BrokenException.unless(
                lists.isArray() && lists.size() == questions.size(), "a list has the wrong length");
        return IntStream.range(0, questions.size())
                .boxed()
                .flatMap(i -> Messages.list(lists.get(i), questions.get(i).size(), reader).stream())
                .toList();
    }

    /** The reverse of {@link #flatten}. */
    public <T> ArrayNode nest(List<T> values, Function<T, JsonNode> writer) {
        Iterator<T> next = values.iterator();
        return Messages.array(
                questions,
                question ->
                        Messages.array(
                                Stream.generate(next::next).limit(question.size()).toList(),
                                writer));
    }

    Function<BigInteger, Point> multiples() {
        return multiples;
    }
}
