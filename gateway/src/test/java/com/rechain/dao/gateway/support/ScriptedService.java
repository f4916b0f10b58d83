package com.rechain.dao.gateway.support;

import static com.rechain.dao.gateway.support.GatewayUnderTest.await;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server in place of a service instance, whose responses a test defines. */
public final class ScriptedService implements AutoCloseable {
    /** A request as it arrived. */
    public record Received(
            String method, String uri, List<Map.Entry<String, String>> headers, Buffer body) {
        public List<String> all(String name) {
            return headers.stream()
                    .filter(field -> field.getKey().equalsIgnoreCase(name))
                    .map(Map.Entry::getValue)
                    .toList();
        }

        public String header(String name) {
            List<String> values = all(name);
            return values.isEmpty() ? null : values.getFirst();
        }
    }

    // Separate from the gateway's, so that the service continues if those event loops are blocked.
    private static final Vertx VERTX = Vertx.vertx();

    private final List<Received> received = new CopyOnWriteArrayList<>();
    private volatile Handler<HttpServerRequest> script;
    private volatile int readiness = 200;
    private volatile String keys = Tokens.TRUSTED.jwks();
    private HttpServer server;
    private int port;

    private ScriptedService(Handler<HttpServerRequest> script) {
        this.script = script;
        listen(0);
    }

    /** Calls {@code script} for each request, before its body has been read. */
    public static ScriptedService handling(Handler<HttpServerRequest> script) {
        return new ScriptedService(script);
    }

    /** Responds to every request with {@code status} and {@code body}. */
    public static ScriptedService responding(int status, String body) {
        return handling(request -> request.response().setStatusCode(status).end(body));
    }

    /** Its entry in the configuration of the gateway. */
    public String entry() {
        return "http://127.0.0.1:%d;health=http://127.0.0.1:%d/q/health/ready"
                .formatted(port, port);
    }

    public int port() {
        return port;
    }

    /** Its host and port. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    public List<Received> received() {
        return received;
    }

    public void respondWith(Handler<HttpServerRequest> other) {
        script = other;
    }

    /** Sets the status of the readiness check. */
    public void readiness(int status) {
        readiness = status;
    }

    /** Sets the published key set. */
    public void publish(String jwks) {
        keys = jwks;
    }

    /** Leaves requests for the keys unanswered until {@link #publish}. */
    public void withholdKeys() {
        keys = "";
    }

    /** Stops listening and closes all connections. */
    public void stop() {
        await(server.close());
    }

    /** Listens again on the same port. */
    public void restart() {
        listen(port);
    }

    @Override
    public void close() {
        stop();
    }

    private void listen(int where) {
        HttpServerOptions options =
                new HttpServerOptions()
                        .setHost("127.0.0.1")
                        .setMaxHeaderSize(65_536)
                        .setMaxInitialLineLength(20_480);
        server = VERTX.createHttpServer(options).requestHandler(this::handle);
        port = await(server.listen(where)).actualPort();
    }

    private void handle(HttpServerRequest request) {
        if (request.path().equals("/q/health/ready")) {
            request.response().setStatusCode(readiness).end();
            return;
        }
        if (request.path().equals("/.well-known/jwks.json") && !isForwarded(request)) {
            if (!keys.isEmpty()) {
                request.response().end(keys);
            }
            return;
        }
        Buffer body = Buffer.buffer();
        request.exceptionHandler(_ -> {});
        request.handler(body::appendBuffer);
        request.endHandler(_ ->
                received.add(
                        new Received(
                                request.method().name(),
                                request.uri(),
                                request.headers().entries(),
                                body)));
        script.handle(request);
    }

    private static boolean isForwarded(HttpServerRequest request) {
        return request.headers().contains("X-Forwarded-For");
    }
}
