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
public class Timeouts {
    // The message of the connection pool; its exceptions have neither a state nor a code.
    private static final String NO_CONNECTION_IN_TIME = "cquisition timeout";

    /** The resource that did not arrive in time. */
    enum Missing {
        /** A connection from the pool. */
        POOL,
        /** The answer of a database. */
        DATABASE,
        /** The answer of another service. */
        REMOTE
    }

    private final Map<Missing, Counter> counters = new EnumMap<>(Missing.class);

    Timeouts(MeterRegistry registry) {
        for (Missing missing : Missing.values()) {
            counters.put(
                    missing,
                    registry.counter(
                            "dao.timeouts", "of", missing.name().toLowerCase(Locale.ROOT)));
        }
    }

    /** Counts {@code failure} if it was caused by a timeout. */
    public void count(Throwable failure) {
        Missing missing = missing(failure);
        Counter counter = missing == null ? null : counters.get(missing);
        if (counter != null) {
            counter.increment();
        }
    }

    static @Nullable Missing missing(Throwable failure) {
        boolean sawSqlException = false;
        for (Throwable cause : Causes.of(failure)) {
            sawSqlException |= cause instanceof SQLException;
            if (cause instanceof SQLException && meansNoConnection(cause.getMessage())) {
                return Missing.POOL;
            }
            if (isTimeLimit(cause)) {
                return sawSqlException ? Missing.DATABASE : Missing.REMOTE;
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
