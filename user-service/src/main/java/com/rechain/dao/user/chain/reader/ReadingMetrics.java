package com.rechain.dao.user.chain.reader;

import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.reading.BalanceReading;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import jakarta.inject.Singleton;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Counts the attempts to read token balances, by outcome. Each series is registered at 0, so that
 * alerts see its first increment.
 */
@Startup
@Singleton
class ReadingMetrics {
    enum Outcome {
        COMPLETE,
        MISMATCH,
        REFUSED,
        FAILED,
        THROTTLED
    }

    private final MeterRegistry registry;

    ReadingMetrics(Chains chains, MeterRegistry registry) {
        this.registry = registry;
        for (Chain chain : chains.all()) {
            for (BalanceReading.Kind kind : BalanceReading.Kind.values()) {
                Stream.of(Outcome.values()).forEach(outcome -> counter(chain.id(), kind, outcome));
            }
        }
    }

    Counter counter(long chainId, BalanceReading.Kind kind, Outcome outcome) {
        return registry.counter(
                "dao.token.readings",
                "chain",
                Long.toString(chainId),
                "kind",
                kind.name().toLowerCase(Locale.ROOT),
                "outcome",
                outcome.name().toLowerCase(Locale.ROOT));
    }
}
