package com.rechain.dao.platform.background.webhook;

import com.rechain.dao.platform.background.webhook.AddressGuard.HostLookup;
import com.rechain.dao.platform.runtime.json.TimeText;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sends webhooks as signed POST requests. Redirects are not followed, and only the beginning of the
 * response is read.
 */
public final class WebhookClient implements AutoCloseable {
    private static final int EXCERPT_BYTES = 200;

    private final AddressGuard guard;
    private final Clock clock;
    private final Duration timeout;
    private final HttpClient client;

    /**
     * @param timeout how long to wait for a response
     */
    public WebhookClient(AddressGuard guard, Duration timeout, Clock clock, Vertx vertx) {
        this.guard = guard;
        this.clock = clock;
        this.timeout = timeout;
        this.client =
                vertx.createHttpClient(
                        new HttpClientOptions()
                                .setKeepAlive(false)
                                .setConnectTimeout((int) timeout.toMillis())
                                .setVerifyHost(true));
    }

    @Override
    public void close() {
        client.close();
    }

    /** Sends {@code webhook} once, without retries. Blocks until there is a result. */
    public WebhookResult send(WebhookRequest webhook) {
        return switch (guard.find(URI.create(webhook.url()).getHost())) {
            case HostLookup.NotPublic _ ->
                    new WebhookResult.Refused("The host has an address that is not public");
            case HostLookup.UnknownHost _ ->
                    new WebhookResult.Unsure("The host name cannot be resolved");
            case HostLookup.Allowed(InetAddress address) -> post(webhook, address);
        };
    }

    private WebhookResult post(WebhookRequest webhook, InetAddress address) {
        try {
            return client.request(options(URI.create(webhook.url()), address))
                    .compose(request -> {
                        webhook.headers().forEach(request::putHeader);
                        sign(request.headers(), webhook);
                        // Reads on the event loop: the calling thread may be too late for the body.
                        return request.send(Buffer.buffer(webhook.body())).compose(this::result);
                    })
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return new WebhookResult.Unsure("No response within " + TimeText.inWords(timeout));
        } catch (ExecutionException e) {
            return new WebhookResult.Unsure(
                    "Connection failed: "
                            + Objects.requireNonNull(e.getCause()).getClass().getSimpleName());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new WebhookResult.Unsure("Interrupted by a shutdown of this instance");
        }
    }

    /** Connects to the address that was checked, with the host name of the URL. */
    private RequestOptions options(URI uri, InetAddress address) {
        boolean tls = "https".equals(uri.getScheme());
        int defaultPort = tls ? 443 : 80;
        int port = uri.getPort() < 0 ? defaultPort : uri.getPort();
        String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        return new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setServer(SocketAddress.inetSocketAddress(port, address.getHostAddress()))
                .setHost(uri.getHost())
                .setPort(port)
                .setSsl(tls)
                .setURI(uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery())
                .setFollowRedirects(false)
                .setTimeout(timeout.toMillis());
    }

    private void sign(MultiMap headers, WebhookRequest webhook) {
        long timestamp = clock.instant().getEpochSecond();
        String signature =
                WebhookKeys.sign(webhook.key(), webhook.deliveryId(), timestamp, webhook.body());
        headers.set("content-type", "application/json")
                .set("dao-delivery", webhook.deliveryId().toString())
                .set("dao-timestamp", Long.toString(timestamp))
                .set("dao-signature", "v1=" + signature);
    }

    private Future<WebhookResult> result(HttpClientResponse response) {
        int status = response.statusCode();
        Duration pause = RetryAfter.of(response.getHeader("Retry-After"), clock.instant());
        return excerpt(response)
                .map(excerpt ->
                        resultOf(status, ("HTTP " + status + " " + excerpt).strip(), pause));
    }

    private static WebhookResult resultOf(int status, String detail, Duration pause) {
        if (status >= 200 && status < 300) {
            return new WebhookResult.Done(detail);
        }
        boolean retry = status >= 500 || status == 408 || status == 425 || status == 429;
        return retry
                ? new WebhookResult.Unsure(detail, pause)
                : new WebhookResult.Refused(detail, status == 404 || status == 410);
    }

    /** The beginning of the response body. The rest is not received. */
    private static Future<String> excerpt(HttpClientResponse response) {
        Promise<String> excerpt = Promise.promise();
        Buffer read = Buffer.buffer();
        response.handler(part -> {
            read.appendBuffer(part, 0, Math.min(part.length(), EXCERPT_BYTES));
            if (read.length() >= EXCERPT_BYTES && excerpt.tryComplete(printable(read))) {
                response.request().connection().close();
            }
        });
        response.endHandler(_ -> excerpt.tryComplete(printable(read)));
        response.exceptionHandler(_ -> excerpt.tryComplete(printable(read)));
        return excerpt.future();
    }

    private static String printable(Buffer read) {
        String text = read.getString(0, Math.min(read.length(), EXCERPT_BYTES), "US-ASCII");
        return text.replaceAll("[^\\x20-\\x7e]+", " ").strip();
    }
}
