package com.rechain.dao.tally.chain.node;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * A JSON-RPC client that fails over between the nodes of one blockchain. A call tries each node in
 * turn, starting with the last one that answered. A node is used only after it has reported the
 * right chain id. Calls block, and are thread-safe.
 */
public final class Nodes implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    private static final int RETRIES_AT_RATE_LIMIT = 2;
    private static final Duration MISSING_BLOCK_PAUSE = Duration.ofMillis(200);

    /** Is notified of each call to a node. Nodes are numbered from 0. */
    @FunctionalInterface
    public interface Observer {
        void called(String method, int node, boolean succeeded, Duration took);
    }

    private final long chainId;
    private final HttpClient http;
    private final List<NodeClient> clients;
    private final Observer observer;
    private final Duration pause;
    private volatile int preferred;

    public Nodes(long chainId, List<URI> urls) {
        this(chainId, urls, TIMEOUT);
    }

    public Nodes(long chainId, List<URI> urls, Duration timeout) {
        this(chainId, urls, timeout, (_, _, _, _) -> {});
    }

    public Nodes(long chainId, List<URI> urls, Duration timeout, Observer observer) {
        if (urls.isEmpty() || !urls.stream().allMatch(Nodes::isUsable)) {
            throw new IllegalArgumentException(
                    "Chain %d needs the URLs of its nodes, each with http:// or https:// and a host."
                            .formatted(chainId));
        }
        this.chainId = chainId;
        this.observer = observer;
        // One second with the default timeout, and proportionally less with a shorter one.
        pause = timeout.dividedBy(TIMEOUT.toSeconds());
        HttpClient client =
                HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .followRedirects(HttpClient.Redirect.NEVER)
                        .connectTimeout(CONNECT_TIMEOUT)
                        .build();
        http = client;
        clients = urls.stream().map(url -> new NodeClient(client, url, chainId, timeout)).toList();
    }

    public static boolean isUsable(URI url) {
        return url.getHost() != null
                && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()));
    }

    public long chainId() {
        return chainId;
    }

    /** The result of a method, which can be JSON's null. */
    public JsonNode call(String method, Object... params) {
        return read(result -> result, method, params);
    }

    /**
     * Calls a JSON-RPC method and parses its result. It retries after a rate limit, so that a long
     * series of calls survives a per-second limit. It also retries once for a missing block,
     * because the nodes behind one URL can be at different heights.
     *
     * @param reader throws {@link IllegalArgumentException} for a malformed result, so that the
     *     next node is tried
     * @throws NodeException if all nodes fail
     */
    public <T> T read(Function<JsonNode, T> reader, String method, Object... params) {
        boolean hasWaitedForBlock = false;
        int waitsAtRateLimit = 0;
        while (true) {
            try {
                return readFromAnyNode(reader, method, params);
            } catch (NodeException e) {
                if (e.lacksBlock() && !hasWaitedForBlock) {
                    hasWaitedForBlock = true;
                    pauseAfter(e, MISSING_BLOCK_PAUSE);
                } else if (e.failure() == NodeException.Failure.RATE_LIMITED
                        && waitsAtRateLimit++ < RETRIES_AT_RATE_LIMIT) {
                    pauseAfter(e, pause);
                } else {
                    throw e;
                }
            }
        }
    }

    private static void pauseAfter(NodeException failure, Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }

    private <T> T readFromAnyNode(Function<JsonNode, T> reader, String method, Object... params) {
        List<String> reasons = new ArrayList<>();
        List<NodeException> failures = new ArrayList<>();
        int first = preferred;
        for (int tried = 0; tried < clients.size(); tried++) {
            int node = (first + tried) % clients.size();
            long start = System.nanoTime();
            try {
                T value = clients.get(node).read(reader, method, params);
                observer.called(method, node, true, Duration.ofNanos(System.nanoTime() - start));
                if (node != first) {
                    preferred = node;
                }
                return value;
            } catch (NodeException e) {
                observer.called(method, node, false, Duration.ofNanos(System.nanoTime() - start));
                reasons.add("node " + (node + 1) + " " + e.getMessage());
                failures.add(e);
            }
        }
        List<NodeException> refusals = failures.stream().filter(NodeException::isRefusal).toList();
        throw new NodeException(
                Collections.max(failures.stream().map(NodeException::failure).toList()),
                "Failed to call %s on chain %d: %s."
                        .formatted(method, chainId, String.join("; ", reasons)),
                !refusals.isEmpty() && refusals.stream().allMatch(NodeException::lacksBlock));
    }

    /** Makes later calls start with the next node. Use it after inconsistent responses. */
    public synchronized void preferNext() {
        preferred = (preferred + 1) % clients.size();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
