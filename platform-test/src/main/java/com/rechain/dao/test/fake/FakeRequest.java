package com.rechain.dao.test.fake;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** A request to a route of a {@link FakeService}. */
record FakeRequest(MatchResult path, String queryString, String body) {
    /** The text that a group of the route's pattern has matched, counted from 1. */
    String part(int group) {
        return path.group(group);
    }

    UUID id(int group) {
        return UUID.fromString(part(group));
    }

    String query(String name, String otherwise) {
        return queries(name).findFirst().orElse(otherwise);
    }

    Stream<String> queries(String name) {
        return Stream.of(queryString.split("&"))
                .filter(pair -> pair.startsWith(name + "="))
                .map(pair -> pair.substring(name.length() + 1));
    }

    JsonNode json() throws IOException {
        return FakeService.JSON.readTree(body);
    }

    /** The texts in an array of the body. */
    Stream<String> texts(String field) throws IOException {
        return json().path(field).valueStream().map(JsonNode::asText);
    }
}
