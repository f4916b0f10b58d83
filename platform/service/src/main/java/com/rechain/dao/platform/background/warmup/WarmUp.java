package com.rechain.dao.platform.background.warmup;

import com.rechain.dao.platform.cache.CacheWarmer;
import com.rechain.dao.platform.warmup.WarmUpConfig;
import com.rechain.dao.platform.warmup.WarmUpRequests;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.vertx.http.HttpServer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;
import org.jboss.logging.Logger;

/**
 * Warms up an instance before it is ready: it performs writes and sends requests to itself for a
 * while. The first real requests then find compiled code, open connections and filled caches.
 */
@Readiness
@ApplicationScoped
public class WarmUp implements HealthCheck {
    static final String NAME = "Warmed up";

    private static final Logger LOG = Logger.getLogger(WarmUp.class);
    private static final Pattern CACHE_PLACEHOLDER = Pattern.compile("\\{([a-z-]+)}");
    private static final int KEYS_PER_CACHE = 20;
    private static final Duration AFTER_FAILURE = Duration.ofMillis(500);

    private final WarmUpConfig config;
    private final HttpServer server;
    private final CacheWarmer caches;
    private final List<WarmUpWrite> writes;
    private final MeterRegistry meters;
    private volatile boolean over;

    WarmUp(
            WarmUpConfig config,
            HttpServer server,
            CacheWarmer caches,
            @All List<WarmUpWrite> writes,
            MeterRegistry meters) {
        this.config = config;
        this.server = server;
        this.caches = caches;
        this.writes = writes;
        this.meters = meters;
    }

    void start(@Observes StartupEvent event) {
        if (config.time().isPositive()) {
            Thread.ofPlatform().daemon().name("warm-up").start(this::run);
        } else {
            over = true;
        }
    }

    @Override
    public HealthCheckResponse call() {
        return HealthCheckResponse.named(NAME).status(over).build();
    }

    private void run() {
        try {
            Duration forWrites = writes.isEmpty() ? Duration.ZERO : config.time().dividedBy(2);
            performWrites(forWrites);
            List<String> paths = paths();
            if (!paths.isEmpty()) {
                WarmUpRequests requests =
                        new WarmUpRequests(
                                server::getLocalBaseUri, n -> paths.get(n % paths.size()));
                int answers = requests.send(config.time().minus(forWrites));
                LOG.infof("Warmed up with %d requests to this instance", answers);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            // Removes the metrics of these requests: they are slow and no client made them.
            meters.find("http.server.requests").meters().forEach(meters::remove);
            over = true;
        }
    }

    /** Performs the writes in turn for {@code time}, and each of them at least once. */
    private void performWrites(Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        do {
            for (WarmUpWrite write : writes) {
                if (!tryPerform(write)) {
                    TimeUnit.NANOSECONDS.sleep(AFTER_FAILURE.toNanos());
                }
            }
        } while (System.nanoTime() < end);
    }

    private static boolean tryPerform(WarmUpWrite write) {
        try {
            QuarkusTransaction.requiringNew()
                    .run(() -> {
                        write.perform();
                        throw new Rollback();
                    });
            return false;
        } catch (Rollback _) {
            return true;
        } catch (RuntimeException e) {
            LOG.debugf(e, "Failed to perform %s as a warm-up; continuing", write);
            return false;
        }
    }

    /** Thrown at the end of a write to roll back its transaction. */
    private static final class Rollback extends RuntimeException {
        Rollback() {
            super(null, null, false, false);
        }
    }

    /** The configured paths, with each {@code {cache-name}} expanded to its hot keys. */
    private List<String> paths() {
        List<String> paths = new ArrayList<>();
        for (String path : config.paths().orElse(List.of())) {
            Matcher cache = CACHE_PLACEHOLDER.matcher(path);
            if (cache.find()) {
                caches.mostRead(cache.group(1), KEYS_PER_CACHE)
                        .forEach(key -> paths.add(path.replace(cache.group(), key)));
            } else {
                paths.add(path);
            }
        }
        return paths;
    }
}
