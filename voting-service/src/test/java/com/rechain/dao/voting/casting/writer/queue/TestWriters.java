package com.rechain.dao.voting.casting.writer.queue;

import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.telemetry.Tracing;
import io.agroal.api.AgroalDataSource;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;

/** Starts real ballot writers with other settings, without another boot of the service. */
@Singleton
public class TestWriters {
    @Inject AgroalDataSource primary;
    @Inject BallotWriterConfig config;
    @Inject WriterMetrics metrics;
    @Inject Tracing tracing;
    @Inject Clock clock;
    @Inject PrimaryTime time;

    public BallotWriter start(Duration deadline) {
        return start(config.writers(), deadline);
    }

    BallotWriter start(int writers, Duration deadline) {
        Settings settings = new Settings(config, writers, deadline);
        BallotWriter writer = new BallotWriter(primary, settings, metrics, tracing, clock, time);
        writer.start(new StartupEvent());
        return writer;
    }

    public void stop(BallotWriter writer) throws InterruptedException {
        writer.stop(new ShutdownEvent());
    }

    private record Settings(BallotWriterConfig others, int writers, Duration deadline)
            implements BallotWriterConfig {
        @Override
        public int queue() {
            return others.queue();
        }

        @Override
        public int batch() {
            return others.batch();
        }

        @Override
        public Duration linger() {
            return others.linger();
        }

        @Override
        public Duration companyWait() {
            return others.companyWait();
        }

        @Override
        public int counterShards() {
            return others.counterShards();
        }

        @Override
        public Duration drain() {
            return others.drain();
        }
    }
}
