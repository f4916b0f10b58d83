package com.rechain.dao.media.storage.setup;

import com.rechain.dao.media.MediaConfig;
import com.rechain.dao.media.processing.picture.pool.DecoderPool;
import com.rechain.dao.media.processing.picture.pool.DecoderSettings;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import org.jboss.logging.Logger;

/** Starts the processes that decode pictures, and ends them with the service. */
@ApplicationScoped
public class DecoderPoolProducer {
    private static final Logger LOG = Logger.getLogger(DecoderPoolProducer.class);

    private final DecoderPool pool;

    DecoderPoolProducer(MediaConfig config, MeterRegistry metrics) {
        MediaConfig.Decoders decoders = config.decoders();
        pool =
                new DecoderPool(
                        new DecoderSettings(
                                decoders.processes(),
                                decoders.limit(),
                                decoders.patience(),
                                decoders.megabytes(),
                                decoders.vips()));
        FunctionCounter.builder("dao.media.decoders.lost", pool, DecoderPool::lost)
                .register(metrics);
    }

    @Produces
    @Singleton
    DecoderPool pool() {
        return pool;
    }

    /** Starts the first process in the background, without delaying the service's start. */
    void start(@Observes StartupEvent event) {
        Thread.ofVirtual().name("first-decoder").start(this::startFirst);
    }

    void stop(@Observes ShutdownEvent event) {
        pool.close();
    }

    private void startFirst() {
        try {
            pool.start();
        } catch (RuntimeException e) {
            LOG.errorf(
                    e,
                    "Failed to start a process that decodes pictures; the next picture tries again");
        }
    }
}
