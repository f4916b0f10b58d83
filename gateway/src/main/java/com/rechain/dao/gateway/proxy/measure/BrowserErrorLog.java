package com.rechain.dao.gateway.proxy.measure;

import com.github.benmanes.caffeine.cache.Ticker;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.ScriptError;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Logs the source positions of errors that browsers report: each position once an hour, and at most
 * fifty, because callers can invent them. Thread-safe.
 */
final class BrowserErrorLog {
    private static final Logger LOG = Logger.getLogger(BrowserErrorLog.class);
    private static final int MAX_POSITIONS = 50;
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Ticker ticker;
    private final Set<ScriptError> written = new HashSet<>();
    private long hourStartNanos;

    BrowserErrorLog(Ticker ticker) {
        this.ticker = ticker;
        this.hourStartNanos = ticker.read();
    }

    /** Logs {@code error}. Blocks, because it reads the source map. */
    void write(ScriptError error) {
        LOG.warnf(
                "Browsers report an error: %s in %s, on the page %s",
                error.kind(), position(error), error.page());
    }

    static String position(ScriptError error) {
        String place = "%s:%d:%d".formatted(error.file(), error.line(), error.column());
        return SourceMap.of(error.file())
                .flatMap(map -> map.find(error.line(), error.column()))
                .map(source -> "%s (%s)".formatted(source, place))
                .orElse(place);
    }

    /** Marks {@code error} as seen; true if it is new this hour and within the limit. */
    synchronized boolean markIfNew(ScriptError error) {
        long now = ticker.read();
        if (now - hourStartNanos >= HOUR_NANOS) {
            written.clear();
            hourStartNanos = now;
        }
        return written.size() < MAX_POSITIONS && written.add(error);
    }
}
