package com.rechain.dao.user.chain;

import com.rechain.dao.platform.limit.TokenBucket;
import com.rechain.dao.tally.chain.node.Nodes;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A blockchain and the RPC clients for its nodes. */
public final class Chain {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final long id;
    private final ChainConfig config;
    private final MeterRegistry metrics;
    private final Nodes nodes;
    private final Map<NodeBudget.Purpose, NodeBudget> budgets =
            new EnumMap<>(NodeBudget.Purpose.class);

    Chain(ChainConfig config, MeterRegistry metrics) {
        id = config.id();
        this.config = config;
        this.metrics = metrics;
        List<URI> urls = config.rpcUrls();
        nodes = new Nodes(id, urls, TIMEOUT, (_, node, ok, took) -> recordCall(node, ok, took));
        for (NodeBudget.Purpose purpose : NodeBudget.Purpose.values()) {
            TokenBucket credits = purpose.shareOf(config.callsPerDay());
            Nodes.Observer counting =
                    (method, node, ok, took) -> {
                        credits.debit(NodeBudget.creditsFor(method), System.nanoTime());
                        recordCall(node, ok, took);
                    };
            budgets.put(
                    purpose,
                    new NodeBudget(new Nodes(id, urls, purpose.timeout(), counting), credits));
        }
    }

    public long id() {
        return id;
    }

    public String name() {
        return config.name();
    }

    /** How long before the start of a vote its balances are read. */
    public long leadSeconds() {
        return config.leadSeconds();
    }

    /** The client for single calls within a request. Its callers limit their rate themselves. */
    public Nodes nodes() {
        return nodes;
    }

    public NodeBudget budget(NodeBudget.Purpose purpose) {
        return Objects.requireNonNull(budgets.get(purpose));
    }

    void close() {
        nodes.close();
        budgets.values().forEach(budget -> budget.nodes().close());
    }

    private void recordCall(int nodeIndex, boolean ok, Duration took) {
        metrics.timer(
                        "dao.chain.calls",
                        "chain",
                        Long.toString(id),
                        "node",
                        Integer.toString(nodeIndex + 1),
                        "outcome",
                        ok ? "ok" : "failed")
                .record(took);
    }
}
