package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.request.Networks;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of open streams, in total and per caller. Thread-safe. */
final class StreamLimits {
    private final StreamConfig config;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<Holder, Integer> byHolder = new ConcurrentHashMap<>();

    StreamLimits(StreamConfig config) {
        this.config = config;
    }

    /** The account or network that a stream counts against. */
    sealed interface Holder {
        /** The account of a caller with a valid access token. */
        record Account(String id) implements Holder {}

        /** The IP address or IPv6 network of an anonymous caller. */
        record Network(String address) implements Holder {}

        /**
         * The account, or else the network of the IP address. Invalid addresses share one limit.
         */
        static Holder of(Optional<Caller> caller, String address) {
            return caller.<Holder>map(known -> new Account(known.userId().toString()))
                    .orElseGet(() -> new Network(Networks.of(address)));
        }
    }

    /** Whether a stream may be opened. */
    enum Admission {
        /** The stream counts until {@link #close}. */
        ADMITTED,
        INSTANCE_FULL,
        CALLER_FULL
    }

    Admission open(Holder holder) {
        if (open.incrementAndGet() > config.max()) {
            open.decrementAndGet();
            return Admission.INSTANCE_FULL;
        }
        if (byHolder.merge(holder, 1, Integer::sum) > maxStreams(holder)) {
            close(holder);
            return Admission.CALLER_FULL;
        }
        return Admission.ADMITTED;
    }

    void close(Holder holder) {
        open.decrementAndGet();
        byHolder.computeIfPresent(holder, (_, count) -> count == 1 ? null : count - 1);
    }

    private int maxStreams(Holder holder) {
        return switch (holder) {
            case Holder.Account _ -> config.maxPerAccount();
            case Holder.Network _ -> config.maxPerAddress();
        };
    }
}
