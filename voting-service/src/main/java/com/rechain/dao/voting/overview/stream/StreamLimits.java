package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.request.IpNetworks;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits the number of open streams, in total and per caller. Thread-safe. */
final class StreamLimits {
    private final StreamConfig config;
    private final AtomicInteger open = new AtomicInteger();
    private final Map<StreamOwner, Integer> byHolder = new ConcurrentHashMap<>();

    StreamLimits(StreamConfig config) {
        this.config = config;
    }

    /** The account or network that a stream counts against. */
    sealed interface StreamOwner {
        /** The account of a caller with a valid access token. */
        record Account(String id) implements StreamOwner {}

        /** The IP address or IPv6 network of an anonymous caller. */
        record Network(String address) implements StreamOwner {}

        /**
         * The account, or else the network of the IP address. Invalid addresses share one limit.
         */
        static StreamOwner of(Optional<Caller> caller, String address) {
            return caller.<StreamOwner>map(known -> new Account(known.userId().toString()))
                    .orElseGet(() -> new Network(IpNetworks.of(address)));
        }
    }

    /** Whether a stream may be opened. */
    enum Admission {
        /** The stream counts until {@link #close}. */
        ADMITTED,
        INSTANCE_FULL,
        CALLER_FULL
    }

    Admission open(StreamOwner holder) {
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

    void close(StreamOwner holder) {
        open.decrementAndGet();
        byHolder.computeIfPresent(holder, (_, count) -> count == 1 ? null : count - 1);
    }

    private int maxStreams(StreamOwner holder) {
        return switch (holder) {
            case StreamOwner.Account _ -> config.maxPerAccount();
            case StreamOwner.Network _ -> config.maxPerAddress();
        };
    }
}
