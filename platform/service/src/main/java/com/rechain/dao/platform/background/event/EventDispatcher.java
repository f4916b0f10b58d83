package com.rechain.dao.platform.background.event;

import com.rechain.dao.platform.http.CurrentTrace;
import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.platform.runtime.failure.RetryLog;
import com.rechain.dao.platform.runtime.failure.Unavailability;
import com.rechain.dao.platform.telemetry.TraceStep;
import com.rechain.dao.platform.telemetry.Tracing;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.SpanKind;
import io.quarkus.arc.All;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Passes each event to its handler, exactly once: the inbox row and the effect commit together.
 * Event types without a handler are skipped. An event goes to the dead letters if its handler knows
 * only other major versions, or if it cannot be applied. If the database is down, the event is
 * retried in place, so that the order is kept.
 */
@ApplicationScoped
public class EventDispatcher {
    private static final Logger LOG = Logger.getLogger(EventDispatcher.class);
    static final int MAX_ATTEMPTS = 5;
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    private final Map<String, EventHandler> handlers = new HashMap<>();
    private final Map<String, String> handledVersions = new HashMap<>();
    private final Inbox inbox;
    private final MeterRegistry metrics;
    private final Tracing tracing;
    private final InstanceActivity activity;
    private final String consumer;

    EventDispatcher(
            @All List<EventHandler> handlers,
            Inbox inbox,
            MeterRegistry metrics,
            Tracing tracing,
            InstanceActivity activity,
            @ConfigProperty(name = "quarkus.application.name") String consumer) {
        for (EventHandler handler : handlers) {
            for (String type : handler.types()) {
                if (this.handlers.put(type, handler) != null) {
                    throw new IllegalStateException("two handlers for " + type);
                }
                handledVersions.put(type.substring(0, type.lastIndexOf(".v")), type);
            }
        }
        this.inbox = inbox;
        this.metrics = metrics;
        this.tracing = tracing;
        this.activity = activity;
        this.consumer = consumer;
    }

    /**
     * Applies one record. Blocks while the database is down.
     *
     * @throws PoisonEventException if it can never be applied
     * @throws RuntimeException the exception of its handler, if retries did not help
     */
    public void dispatch(ConsumerRecord<String, String> record) throws InterruptedException {
        // The counter must exist before the first dead letter. If it began at 1, an alert on its
        // increase would miss that one.
        Counter deadLetters = metrics.counter("dao.events.dead", "topic", record.topic());
        try {
            dispatch(Event.from(record));
        } catch (RuntimeException e) {
            LOG.errorf(
                    e,
                    "Failed to apply an event from %s; it goes to the dead letters",
                    record.topic());
            deadLetters.increment();
            throw e;
        }
    }

    /**
     * Skips a record that is an event without a handler. Returns false if it needs {@link
     * #dispatch}. Never blocks.
     */
    boolean skip(ConsumerRecord<String, String> record) {
        try {
            Event event = Event.from(record);
            if (handledVersions.containsKey(event.name())) {
                return false;
            }
            TraceStep step = resumeTrace(event);
            step.setAttribute("dao.event.outcome", "passed over");
            step.end();
            return true;
        } catch (PoisonEventException _) {
            return false;
        }
    }

    private void dispatch(Event event) throws InterruptedException {
        TraceStep step = resumeTrace(event);
        try {
            dispatch(event, step);
        } catch (RuntimeException e) {
            step.fail(e.getClass().getSimpleName());
            throw e;
        } finally {
            step.end();
        }
    }

    private void dispatch(Event event, TraceStep step) throws InterruptedException {
        EventHandler handler = handlers.get(event.type());
        if (handler == null) {
            step.setAttribute("dao.event.outcome", "passed over");
            refuseUnknownVersion(event);
            return;
        }
        activity.recordUse();
        CurrentTrace.enter(
                step.trace().orElseGet(() -> TraceContext.continueOrStart(event.traceparent())),
                event.id().toString());
        applyWithRetries(event, handler);
    }

    private void applyWithRetries(Event event, EventHandler handler) throws InterruptedException {
        long pauseMillis = FIRST_PAUSE_MILLIS;
        long beganNanos = System.nanoTime();
        for (int attempt = 1; ; attempt++) {
            try {
                apply(event, handler);
                return;
            } catch (PoisonEventException e) {
                throw e;
            } catch (RuntimeException e) {
                if (attempt >= MAX_ATTEMPTS && !Unavailability.isCauseOf(e)) {
                    throw e;
                }
                LOG.logf(
                        Unavailability.isCauseOf(e)
                                ? RetryLog.levelOfOutageSince(beganNanos)
                                : Logger.Level.WARN,
                        "Failed to apply event %s (%s); will retry: %s",
                        event.id(),
                        event.type(),
                        e.toString());
            }
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
            pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
        }
    }

    private void apply(Event event, EventHandler handler) {
        boolean applied =
                handler.handleWithoutTransaction(event)
                        || QuarkusTransaction.requiringNew()
                                .call(() -> {
                                    boolean first = inbox.markSeenIfNew(consumer, event);
                                    if (first) {
                                        handler.handle(event);
                                    }
                                    return first;
                                });
        metrics.counter(
                        "dao.events.consumed",
                        "type",
                        event.type(),
                        "outcome",
                        applied ? "applied" : "repeated")
                .increment();
    }

    private void refuseUnknownVersion(Event event) {
        String known = handledVersions.get(event.name());
        if (known != null) {
            throw new PoisonEventException(event.type() + " is not known here, only " + known);
        }
    }

    private TraceStep resumeTrace(Event event) {
        TraceStep step = tracing.resume(event.type(), SpanKind.CONSUMER, event.traceparent());
        step.setAttribute("messaging.system", "kafka");
        return step;
    }
}
