package com.rechain.dao.e2e.strangers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Calls the API with a {@link ForeignClient}.
 *
 * @param api the address of {@code /api/v1}
 * @param token empty before the sign-in
 */
record ForeignCaller(ForeignClient client, String api, Path folder, String token) {
    private static final AtomicInteger IDS = new AtomicInteger();
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A response that may still be arriving. */
    record Answer(String request, CompletableFuture<String> outcome, Path file) {
        String soFar() {
            return new String(read(), UTF_8);
        }

        /** Waits for its end, and fails unless it has succeeded. */
        byte[] bytes() {
            String status = outcome.orTimeout(2, TimeUnit.MINUTES).join();
            if (!Set.of("200", "201").contains(status)) {
                throw new AssertionError(status + " " + soFar() + " for " + request);
            }
            return read();
        }

        String text() {
            return new String(bytes(), UTF_8);
        }

        JsonNode json() {
            try {
                return JSON.readTree(bytes());
            } catch (IOException e) {
                throw new UncheckedIOException(request, e);
            }
        }

        private byte[] read() {
            try {
                return Files.readAllBytes(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    ForeignCaller as(String accessToken) {
        return new ForeignCaller(client, api, folder, accessToken);
    }

    Answer get(String path) {
        return send("GET", path, "", new byte[0]);
    }

    Answer send(String method, String path, Map<String, ?> body) {
        return send(
                method,
                path,
                "application/json",
                JSON.valueToTree(body).toString().getBytes(UTF_8));
    }

    Answer send(String method, String path, String type, byte[] body) {
        Map<String, String> headers = new HashMap<>();
        if (!type.isEmpty()) {
            headers.put("Content-Type", type);
        }
        if (!token.isEmpty()) {
            headers.put("Authorization", "Bearer " + token);
        }
        int id = IDS.incrementAndGet();
        try {
            Path sent = Files.write(folder.resolve(id + ".body"), body);
            Path answer = Files.createFile(folder.resolve(id + ".answer"));
            var order =
                    new ForeignClient.Order(
                            id, method, api + path, headers, sent.toString(), answer.toString());
            return new Answer(method + " " + path, client.send(order), answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
