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
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A Kubernetes API server with the objects that tests add. Helm looks them up while it renders the
 * chart.
 */
public final class FakeApiServer {
    private static final FakeApiServer INSTANCE = new FakeApiServer();

    private final Map<String, String> objects = new ConcurrentHashMap<>();

    /** What the chart looks up. */
    public enum Kind {
        SECRET("v1", "Secret"),
        INGRESS("networking.k8s.io/v1", "Ingress"),
        DEPLOYMENT("apps/v1", "Deployment"),
        AUTOSCALER("autoscaling/v2", "HorizontalPodAutoscaler");

        private final String version;
        private final String text;

        Kind(String version, String text) {
            this.version = version;
            this.text = text;
        }

        private String group() {
            return (version.contains("/") ? "/apis/" : "/api/") + version;
        }

        private String plural() {
            return text.toLowerCase(Locale.ROOT) + (text.endsWith("s") ? "es" : "s");
        }

        private String path(String name) {
            return group() + "/namespaces/dao/" + plural() + "/" + name;
        }
    }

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

    /** The objects that exist now. */
    static Map<String, String> objects() {
        return Map.copyOf(INSTANCE.objects);
    }

    /**
     * Adds an object to the namespace {@code dao}.
     *
     * @param fields its fields but for kind and apiVersion, as JSON without the outer braces
     */
    public static void put(Kind kind, String name, String fields) {
        INSTANCE.objects.put(
                kind.path(name),
                "{\"kind\": \"%s\", \"apiVersion\": \"%s\", %s}"
                        .formatted(kind.text, kind.version, fields));
    }

    /** Removes the objects of this name. */
    public static void remove(String name) {
        Stream.of(Kind.values()).forEach(kind -> INSTANCE.objects.remove(kind.path(name)));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String found =
                Stream.of(Kind.values())
                        .filter(kind -> kind.group().equals(path))
                        .map(kind -> RESOURCES.formatted(kind.version, kind.plural(), kind.text))
                        .findFirst()
                        .orElse(objects.get(path));
        send(exchange, found == null ? 404 : 200, found == null ? NOT_FOUND : found);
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
            {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "%s", "resources": [
              {"name": "%s", "namespaced": true, "kind": "%s", "verbs": ["get"]}]}
            """;

    private static final String NOT_FOUND =
            """
            {"kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "NotFound", "code": 404}
            """;
}
