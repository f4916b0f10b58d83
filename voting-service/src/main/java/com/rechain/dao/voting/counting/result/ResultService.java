package com.rechain.dao.voting.counting.result;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCache;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.cache.spec.Tags;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.paper.ConfirmedTellerSheet;
import com.rechain.dao.voting.box.paper.PaperCount;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Serves certified results from a cache of ready-made responses. A result never changes. */
@Startup
@ApplicationScoped
public class ResultService {
    private static final Duration TTL = Duration.ofMinutes(10);
    private static final Duration ABSENT_FOR = Duration.ofMillis(500);
    private static final long MAX_BYTES = 16L << 20;
    private static final int RESULTS_TO_PRELOAD = 50;

    private final ResponseCache<ResultKey> cache;
    private final ResponseCacheFactory responses;
    private final BallotBoxes boxes;
    private final PrimaryFirstReads reads;

    private record ResultKey(UUID proposalId, boolean explain) {
        static ResultKey parse(String text) {
            String[] parts = text.split(" ", 2);
            return new ResultKey(UUID.fromString(parts[0]), Boolean.parseBoolean(parts[1]));
        }

        /** The key as text, which {@link #parse} reads. */
        @Override
        public String toString() {
            return proposalId + " " + explain;
        }
    }

    ResultService(ResponseCacheFactory responses, BallotBoxes boxes, PrimaryFirstReads reads) {
        this.responses = responses;
        this.boxes = boxes;
        this.reads = reads;
        cache =
                responses.create(
                        ResponseCacheFactory.<ResultKey>named("results", "a certified result")
                                .keyedBy(
                                        "a proposal's id, and whether steps are included",
                                        ResultKey::parse)
                                .expiringAfter(TTL)
                                .cachingAbsenceFor(ABSENT_FOR)
                                .limitedToBytes(MAX_BYTES)
                                .taggedBy(key -> List.of(tag(key.proposalId())))
                                .loadedBy(this::load)
                                .oldWithoutPrimary()
                                .warmed(RESULTS_TO_PRELOAD)
                                .build());
    }

    /** The tag of cached responses with the result of a proposal. */
    public static String tag(UUID proposalId) {
        return Tags.of("result", proposalId);
    }

    /** The result of a vote; empty if it is not certified yet. */
    Optional<PreparedResponse> find(UUID proposalId, boolean explain) {
        return cache.find(new ResultKey(proposalId, explain));
    }

    private Versioned<Optional<PreparedResponse>> load(ResultKey key, long requiredMicros) {
        Versioned<Optional<StoredResult>> row =
                reads.read(
                        requiredMicros,
                        connection -> ResultRows.find(connection, key.proposalId()));
        Optional<Box> box = boxes.find(key.proposalId());
        return new Versioned<>(
                row.version(),
                row.value()
                        .flatMap(result ->
                                box.map(found -> response(result, found, key, row.version()))));
    }

    private PreparedResponse response(StoredResult result, Box box, ResultKey key, long fresh) {
        PaperCount paper =
                box.rules().allowsPaper()
                        ? reads.read(
                                        fresh,
                                        connection -> ConfirmedTellerSheet.find(connection, box))
                                .value()
                                .map(ConfirmedTellerSheet::view)
                                .orElse(null)
                        : null;
        return responses.forEveryone(
                box.spaceId(), ResultView.of(result, box.rules(), key.explain(), paper));
    }
}
