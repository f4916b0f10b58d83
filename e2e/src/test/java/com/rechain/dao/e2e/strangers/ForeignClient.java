package com.rechain.dao.e2e.strangers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** An HTTP client that we did not write, with its own defaults. It sends each request once. */
@FunctionalInterface
interface ForeignClient {
    /**
     * A request.
     *
     * @param body the file with its body, which may be empty
     * @param answer the file to which the body of the response is written as it arrives
     */
    record Order(
            int id,
            String method,
            String url,
            Map<String, String> headers,
            String body,
            String answer) {}

    /** Completes when the response has ended: with its status, or with what went wrong. */
    CompletableFuture<String> send(Order order);

    /**
     * @param version such as {@code 1.1}; a response in another version is a failure
     */
    static ForeignClient curl(String version, String... options) {
        String curl = Programs.find("curl", "curl");
        return order -> {
            List<String> words =
                    new ArrayList<>(List.of(curl, "-sSN", "-m", "120", "-X", order.method()));
            words.addAll(List.of(options));
            words.addAll(
                    List.of(
                            "-o",
                            order.answer(),
                            "-w",
                            "%{http_code} in %{http_version}",
                            order.url()));
            order.headers()
                    .forEach((name, value) -> words.addAll(List.of("-H", name + ": " + value)));
            if (!order.method().equals("GET")) {
                words.addAll(List.of("--data-binary", "@" + order.body()));
            }
            return start(new ProcessBuilder(words).redirectErrorStream(true))
                    .onExit()
                    .thenApply(ended -> String.join(" ", ended.inputReader().lines().toList()))
                    .thenApply(printed -> printed.replaceFirst(" in " + version + "$", ""));
        };
    }

    /**
     * A program that reads an {@link Order} as JSON from each line, sends them side by side, and
     * prints the id and the outcome of each. It ends with this JVM.
     */
    static ForeignClient running(String... command) {
        Process program = start(new ProcessBuilder(command).redirectError(Redirect.INHERIT));
        PrintStream orders = new PrintStream(program.getOutputStream(), true, UTF_8);
        ObjectMapper json = new ObjectMapper();
        Map<String, CompletableFuture<String>> open = new ConcurrentHashMap<>();
        Thread.ofPlatform()
                .daemon()
                .start(() ->
                        program.inputReader()
                                .lines()
                                .map(line -> line.split(" ", 2))
                                .forEach(words -> open.remove(words[0]).complete(words[1])));
        return order -> {
            CompletableFuture<String> outcome = new CompletableFuture<>();
            open.put(Integer.toString(order.id()), outcome);
            orders.println(json.valueToTree(order).toString());
            return outcome.applyToEither(
                    program.onExit().thenApply(_ -> "the client has ended"), text -> text);
        };
    }

    private static Process start(ProcessBuilder builder) {
        builder.environment().put("no_proxy", "*");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
