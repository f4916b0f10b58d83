package com.rechain.dao.e2e.strangers;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.fleet.ServiceInstance;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.e2e.support.Suite;
import com.rechain.dao.e2e.support.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Six clients of others hold a vote each: at the gateway, and behind proxies with their default
 * settings. Afterwards no process holds anything of theirs.
 */
@Isolated("expects an idle platform at the end")
class ClientsIT {
    private static final Pattern HELD =
            Pattern.compile(
                    "dao_(open_requests|streams_open|media_uploads_arriving|gateway_(open_requests|turns|in_flight|streams|uploads|cache_fetches))[{ ].*");

    private final Path folder = emptyFolder();

    @Test
    void atTheGateway() throws Exception {
        walkWithAllClients(Entrance.gateway(folder));
    }

    @Test
    void behindNginx() throws Exception {
        walkWithAllClients(Entrance.nginx(folder));
    }

    @Test
    void behindHaproxy() throws Exception {
        walkWithAllClients(Entrance.haproxy(folder));
    }

    private void walkWithAllClients(Entrance entrance) {
        Map<String, CompletableFuture<Void>> journeys = new LinkedHashMap<>();
        try (entrance;
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            callers(entrance)
                    .forEach((name, caller) ->
                            journeys.put(
                                    name,
                                    CompletableFuture.runAsync(
                                            () -> ForeignJourney.walk(caller), threads)));
        }

        journeys.forEach((name, journey) -> {
            if (journey.isCompletedExceptionally()) {
                throw new AssertionError(
                        name + ": " + journey.exceptionNow().getMessage(), journey.exceptionNow());
            }
        });
        for (ServiceInstance instance : Suite.get().fleet().instances()) {
            Waiting.until(
                    () -> held(instance),
                    gauges ->
                            !gauges.isEmpty()
                                    && gauges.stream().allMatch(line -> line.endsWith(" 0.0")));
        }
    }

    private Map<String, ForeignCaller> callers(Entrance entrance) {
        String go = folder.resolve("client").toString();
        Command.of(Programs.find("go", "golang-go"), "build", "-o", go)
                .run(Programs.FILES.resolve("client.go").toString());
        return Map.of(
                "curl, HTTP/1.0",
                        caller(entrance.http1(), ForeignClient.curl("1(\\.[01])?", "--http1.0")),
                "curl, HTTP/1.1", caller(entrance.http1(), ForeignClient.curl("1.1", "--http1.1")),
                "curl, HTTP/2",
                        caller(
                                entrance.http2(),
                                ForeignClient.curl(
                                        "2", entrance.http2Options().toArray(String[]::new))),
                "Python's urllib",
                        caller(entrance.http1(), script("python3", "python3", "client.py")),
                "Node's fetch", caller(entrance.http1(), script("node", "nodejs", "client.mjs")),
                "Go's net/http", caller(entrance.http1(), ForeignClient.running(go)));
    }

    private static ForeignClient script(String program, String debianPackage, String file) {
        return ForeignClient.running(
                Programs.find(program, debianPackage), Programs.FILES.resolve(file).toString());
    }

    private ForeignCaller caller(String address, ForeignClient client) {
        return new ForeignCaller(client, address + "/api/v1", folder, "");
    }

    private static List<String> held(ServiceInstance instance) {
        return ApiClient.of(URI.create(instance.managementUrl()))
                .get("/q/metrics")
                .body()
                .lines()
                .filter(HELD.asMatchPredicate())
                .toList();
    }

    private static Path emptyFolder() {
        try {
            return Files.createDirectory(
                    Path.of("target", "strangers-" + System.nanoTime()).toAbsolutePath());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
