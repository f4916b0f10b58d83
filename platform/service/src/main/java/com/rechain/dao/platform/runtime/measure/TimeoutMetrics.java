package com.rechain.dao.platform.runtime.measure;

import com.rechain.dao.platform.runtime.failure.Causes;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Counts requests that failed because of a timeout. */
@Startup
@ApplicationScoped
public class TimeoutMetrics {
    // The message of the connection pool; its exceptions have neither a state nor a code.
    private static final String NO_CONNECTION_IN_TIME = "cquisition timeout";

    /** The resource that did not arrive in time. */
    enum TimeoutSource {
        /** A connection from the pool. */
        POOL,
        /** The answer of a database. */
        DATABASE,
        /** The answer of another service. */
        REMOTE
    }

    private final Map<TimeoutSource, Counter> counters = new EnumMap<>(TimeoutSource.class);

    TimeoutMetrics(MeterRegistry registry) {
        for (TimeoutSource missing : TimeoutSource.values()) {
            counters.put(
                    missing,
                    registry.counter(
                            "dao.timeouts", "of", missing.name().toLowerCase(Locale.ROOT)));
        }
    }

    /** Counts {@code failure} if it was caused by a timeout. */
    public void count(Throwable failure) {
        TimeoutSource missing = missing(failure);
        Counter counter = missing == null ? null : counters.get(missing);
        if (counter != null) {
            counter.increment();
        }
    }

    static @Nullable TimeoutSource missing(Throwable failure) {
        boolean sawSqlException = false;
        for (Throwable cause : Causes.of(failure)) {
            sawSqlException |= cause instanceof SQLException;
            if (cause instanceof SQLException && meansNoConnection(cause.getMessage())) {
                return TimeoutSource.POOL;
            }
            if (isTimeLimit(cause)) {
                return sawSqlException ? TimeoutSource.DATABASE : TimeoutSource.REMOTE;
            }
        }
        return null;
    }

    private static boolean meansNoConnection(@Nullable String message) {
        return message != null && message.contains(NO_CONNECTION_IN_TIME);
    }

    private static boolean isTimeLimit(Throwable cause) {
        return cause instanceof SocketTimeoutException
                || cause instanceof TimeoutException
                || cause
                        instanceof
                        org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;
    }
}
