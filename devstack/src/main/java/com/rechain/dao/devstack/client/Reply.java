package com.rechain.dao.devstack.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpHeaders;

/** A response of the API. */
public record Reply(String request, int status, HttpHeaders headers, String body) {
    private static final ObjectMapper JSON = new ObjectMapper();

    public boolean succeeded() {
        return status / 100 == 2;
    }

    /**
     * This reply, if the request succeeded.
     *
     * @throws IllegalStateException with request and response if it failed
     */
    public Reply orFail() {
        if (!succeeded()) {
            throw new IllegalStateException("%s returned %d: %s".formatted(request, status, body));
        }
        return this;
    }

    /** Like {@link #orFail}, but accepts a 409: an interrupted run may have done the same. */
    public Reply orFailUnlessConflict() {
        return status == 409 ? this : orFail();
    }

    public JsonNode json() {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(request + " did not return JSON: " + body, e);
        }
    }

    /** The value of a field of the JSON body; empty if it is missing. */
    public String text(String field) {
        return json().path(field).asText();
    }

    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }
}
