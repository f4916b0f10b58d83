package com.rechain.dao.chart.render;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A Kubernetes API server with nothing but Secrets, which tests add and remove. Helm looks Secrets
 * up while it renders the chart.
 */
public final class FakeApiServer {
    private static final FakeApiServer INSTANCE = new FakeApiServer();

    private final Map<String, String> secrets = new ConcurrentHashMap<>();

    private FakeApiServer() {
        try {
            HttpServer server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", this::answer);
            server.start();
            Files.writeString(
                    Path.of(System.getenv("KUBECONFIG")),
                    kubeconfig(server.getAddress().getPort()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void start() {
        // Calling any method loads the class, which starts the server.
    }

    /** The Secrets that exist now. */
    static Map<String, String> secrets() {
        return Map.copyOf(INSTANCE.secrets);
    }

    /**
     * Adds a Secret.
     *
     * @param data base64 values by key, as JSON
     */
    public static void putSecret(String name, String data) {
        INSTANCE.secrets.put(name, data);
    }

    public static void removeSecret(String name) {
        INSTANCE.secrets.remove(name);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String secret = secrets.get(path.substring(path.lastIndexOf('/') + 1));
        if (path.equals("/api/v1")) {
            send(exchange, 200, RESOURCES);
        } else if (secret != null) {
            send(exchange, 200, SECRET.formatted(secret));
        } else {
            send(exchange, 404, NOT_FOUND);
        }
    }

    private static void send(HttpExchange exchange, int status, String json) throws IOException {
        byte[] body = json.getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(status, body.length);
        try (exchange) {
            exchange.getResponseBody().write(body);
        }
    }

    private static String kubeconfig(int port) {
        return """
        apiVersion: v1
        kind: Config
        clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
        contexts: [{name: test, context: {cluster: test, user: test}}]
        users: [{name: test, user: {}}]
        current-context: test
        """
                .formatted(port);
    }

    private static final String RESOURCES =
            """
            {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "v1", "resources": [
              {"name": "secrets", "singularName": "secret", "namespaced": true, "kind": "Secret", "verbs": ["get"]}]}
            """;
    private static final String SECRET =
            """
            {"kind": "Secret", "apiVersion": "v1", "metadata": {"name": "kept"}, "data": %s}
            """;
    private static final String NOT_FOUND =
            """
            {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404}
            """;
}
