package com.rechain.dao.platform.background.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.rechain.dao.platform.cache.CacheWarmer;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.trial.Notes;
import com.rechain.dao.platform.warmup.WarmUpConfig;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.vertx.http.HttpServer;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.junit.jupiter.api.Test;

@QuarkusTest
class WarmUpIT {
    private static final AtomicInteger READS = new AtomicInteger();

    @Inject HttpServer server;
    @Inject CacheWarmer caches;
    @Inject MeterRegistry meters;
    @Inject Notes notes;

    private final List<UUID> written = new CopyOnWriteArrayList<>();

    @Test
    void requestsToItselfRunBeforeTheServiceIsReadyAndAreNotCounted() {
        WarmUp warmUp = start(Duration.ofSeconds(1));
        assertThat(warmUp.call().getStatus()).isEqualTo(Status.DOWN);

        await().until(() -> warmUp.call().getStatus() == Status.UP);

        assertThat(READS).hasPositiveValue();
        // The last request may be counted after its answer has arrived.
        assertThat(meters.find("http.server.requests").tag("uri", "/trial/typical").timers())
                .extracting(Timer::count)
                .allMatch(count -> count == 1);
    }

    @Test
    void writesOfTheWarmUpAreRolledBack() {
        WarmUp warmUp = start(Duration.ofSeconds(1));

        await().until(() -> warmUp.call().getStatus() == Status.UP);

        assertThat(written).isNotEmpty().noneMatch(id -> notes.title(id).isPresent());
    }

    @Test
    void withoutWritesTheRequestsGetTheWholeTime() {
        Duration time = Duration.ofSeconds(2);
        WarmUp warmUp = new WarmUp(new Settings(time), server, caches, List.of(), meters);
        long began = System.nanoTime();

        warmUp.start(new StartupEvent());
        await().until(() -> warmUp.call().getStatus() == Status.UP);

        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(time);
    }

    @Test
    void withoutAWarmUpTheServiceIsReadyAtOnce() {
        assertThat(start(Duration.ZERO).call().getStatus()).isEqualTo(Status.UP);
    }

    private WarmUp start(Duration time) {
        WarmUp warmUp =
                new WarmUp(new Settings(time), server, caches, List.of(this::writeNote), meters);
        warmUp.start(new StartupEvent());
        return warmUp;
    }

    private void writeNote() {
        UUID id = Ids.next();
        notes.add(id, "rehearsed");
        written.add(id);
    }

    private record Settings(Duration time) implements WarmUpConfig {
        @Override
        public Optional<List<String>> paths() {
            return Optional.of(List.of("/trial/typical"));
        }
    }

    /** The paths that the warm-up requests. */
    @Path("/trial/typical")
    public static class Typical {
        @GET
        public String read() {
            READS.incrementAndGet();
            return "as usual";
        }
    }
}
