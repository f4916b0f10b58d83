package com.rechain.dao.voting.log.witness;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.voting.log.LogReads;
import com.rechain.dao.voting.log.PublicLogConfig;
import com.rechain.dao.voting.log.store.LogHeadRows;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.Startup;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Asks the configured witnesses (other parties' servers) to cosign the public log's newest
 * checkpoint. Votes and checkpoints never wait for this. Every instance runs it; sending a
 * checkpoint twice is harmless.
 */
@Startup
@ApplicationScoped
public class CosignatureCollector {
    private static final Logger LOG = Logger.getLogger(CosignatureCollector.class);

    private final List<WitnessClient> witnesses;
    private final LogReads log;
    private final Primary primary;
    private final Map<WitnessClient, AtomicInteger> failing = new HashMap<>();
    private @Nullable HttpClient http;

    CosignatureCollector(
            PublicLogConfig config, LogReads log, Primary primary, MeterRegistry metrics) {
        witnesses = config.witnesses().orElse(List.of()).stream().map(WitnessClient::of).toList();
        this.log = log;
        this.primary = primary;
        metrics.gauge(
                "dao.log.witnesses.failing",
                failing,
                all -> all.values().stream().mapToInt(AtomicInteger::get).sum());
        witnesses.forEach(witness -> failing.put(witness, new AtomicInteger()));
    }

    @Scheduled(
            identity = "have the public log cosigned",
            every = "${dao.public-log.witness-every:10s}",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void collect() throws InterruptedException {
        Optional<SignedCheckpoint> newest =
                witnesses.isEmpty() ? Optional.empty() : log.head().newest();
        if (newest.isEmpty()) {
            return;
        }
        SignedCheckpoint signed = newest.get();
        List<SignedNote.Line> added = new ArrayList<>();
        for (WitnessClient witness : witnesses) {
            if (signed.note().signatureBy(witness.key()).isPresent()) {
                recordStatus(witness, null);
            } else {
                ask(witness, signed).ifPresent(added::add);
            }
        }
        if (!added.isEmpty()) {
            SignedCheckpoint cosigned = SignedCheckpoint.of(signed.note().with(added));
            primary.call(connection -> LogHeadRows.storeWitnessed(connection, cosigned));
        }
    }

    private Optional<SignedNote.Line> ask(WitnessClient witness, SignedCheckpoint signed)
            throws InterruptedException {
        if (http == null) {
            http = HttpClient.newHttpClient();
        }
        switch (witness.cosign(http, signed, log.tree(signed.size()))) {
            case WitnessClient.Outcome.Cosigned(SignedNote.Line signature) -> {
                recordStatus(witness, null);
                return Optional.of(signature);
            }
            case WitnessClient.Outcome.Ahead(long size) ->
                    recordStatus(
                            witness,
                            size > log.head().tree().size()
                                    ? "it has cosigned "
                                            + size
                                            + " entries, so the log has lost some"
                                    : null);
            case WitnessClient.Outcome.Failed(String why) -> recordStatus(witness, why);
        }
        return Optional.empty();
    }

    private void recordStatus(WitnessClient witness, @Nullable String failure) {
        Objects.requireNonNull(failing.get(witness)).set(failure == null ? 0 : 1);
        if (failure != null) {
            LOG.warnf(
                    "Failed to get a cosignature from %s; will retry: %s", witness.name(), failure);
        }
    }
}
