package com.rechain.dao.platform.background.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.test.fake.WebhookReceiver;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WebhookClientTest {
    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<Boolean> disconnected = new CompletableFuture<>();

    @AfterEach
    void stop() {
        vertx.close();
    }

    @Test
    void anAnswerCountsThatHasEndedBeforeTheSendingThreadGoesOn() {
        try (WebhookReceiver receiver = new WebhookReceiver();
                WebhookClient client =
                        new WebhookClient(
                                new AddressGuard(Set.of("localhost")),
                                Duration.ofSeconds(30),
                                Clock.systemUTC(),
                                withStalledCaller())) {
            WebhookResult result =
                    client.send(
                            new WebhookRequest(
                                    receiver.url(), Map.of(), "a key", UUID.randomUUID(), "{}"));

            assertThat(result).isEqualTo(new WebhookResult.Done("HTTP 200 thanks"));
            assertThat(disconnected).isCompleted();
        }
    }

    /**
     * After the first step that it adds to a request, the caller stalls until the exchange is over.
     */
    private Vertx withStalledCaller() {
        return intercept(
                Vertx.class,
                vertx,
                "createHttpClient",
                client -> intercept(HttpClient.class, client, "request", this::stalling));
    }

    private Object stalling(Object connecting) {
        Future<?> watched =
                ((Future<?>) connecting)
                        .andThen(request ->
                                ((HttpClientRequest) request.result())
                                        .connection()
                                        .closeHandler(_ -> disconnected.complete(true)));
        return intercept(
                Future.class,
                watched,
                "compose",
                next -> {
                    disconnected.orTimeout(1, TimeUnit.MINUTES).join();
                    return next;
                });
    }

    private static <T> T intercept(
            Class<T> type, Object real, String name, UnaryOperator<Object> change) {
        InvocationHandler handler =
                (_, method, arguments) -> {
                    Object result = method.invoke(real, arguments);
                    return method.getName().equals(name) ? change.apply(result) : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
