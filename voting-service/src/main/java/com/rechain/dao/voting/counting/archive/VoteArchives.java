package com.rechain.dao.voting.counting.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import com.rechain.dao.platform.storage.clock.PrimaryTime;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.log.LogEntry;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.WithdrawalRows;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.counting.result.StoredResult;
import com.rechain.dao.voting.log.LogReads;
import com.rechain.dao.voting.log.store.LogEntryRows;
import com.rechain.dao.voting.log.store.LogHead;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Prepares and writes a vote's archive: the ZIP file with which anyone can verify its result. */
@ApplicationScoped
public class VoteArchives {
    private static final int ATTEMPTS = 10;
    private static final Duration PAUSE = Duration.ofMillis(250);

    private final PrimaryFirstReads primaryFirst;
    private final ReplicaReads reads;
    private final LogReads log;
    private final ProposalServiceApi proposals;
    private final PrimaryTime time;

    VoteArchives(
            PrimaryFirstReads primaryFirst,
            ReplicaReads reads,
            LogReads log,
            @RestClient ProposalServiceApi proposals,
            PrimaryTime time) {
        this.time = time;
        this.primaryFirst = primaryFirst;
        this.reads = reads;
        this.log = log;
        this.proposals = proposals;
    }

    /** The data prepared before an archive is sent; {@code vote} and {@code result} are JSON. */
    public record Content(Box box, String vote, String result, ArchiveCheckpoint anchor) {}

    /**
     * The signed checkpoint of the public log that an archive's proofs lead to.
     *
     * @param since the size of a checkpoint that the caller has seen, or 0
     * @param requiredMicros microseconds on the primary's clock; reads this fresh include all of
     *     the checkpoint
     */
    public record ArchiveCheckpoint(SignedCheckpoint checkpoint, long since, long requiredMicros) {}

    /**
     * The vote to archive, with its outcome and result document.
     *
     * @param last the vote's last log record, which the checkpoint must cover
     */
    public record VoteToArchive(Box box, String outcome, String document, VoteRecord.Kind last) {
        public static VoteToArchive certified(Box box, StoredResult result) {
            return new VoteToArchive(
                    box, result.outcome(), result.document(), VoteRecord.Kind.RESULT);
        }

        public UUID proposalId() {
            return box.proposalId();
        }
    }

    /** Waits a moment for a new result to get its position in the log; empty if it does not. */
    public Optional<Content> prepare(VoteToArchive result, long since) {
        result.box().kind().requireArchivable();
        return anchor(Map.of(result.proposalId(), result.last()), since)
                .map(anchor -> content(result, anchor));
    }

    public void write(Content content, OutputStream output) throws IOException {
        new ArchiveWriter(content, zip(content.box().proposalId(), content.anchor(), output))
                .write();
    }

    public Content content(VoteToArchive result, ArchiveCheckpoint anchor) {
        return new Content(result.box(), vote(result), result.document(), anchor);
    }

    public ArchiveZip zip(UUID id, ArchiveCheckpoint anchor, OutputStream output) {
        return new ArchiveZip(id, anchor, reads, log, output);
    }

    /** Waits briefly for a checkpoint that covers the given record of each vote or meeting. */
    public Optional<ArchiveCheckpoint> anchor(Map<UUID, VoteRecord.Kind> last, long since) {
        Optional<ArchiveCheckpoint> anchor = anchorNow(last, since);
        for (int attempt = 1; attempt < ATTEMPTS && anchor.isEmpty(); attempt++) {
            LockSupport.parkNanos(PAUSE.toNanos());
            anchor = anchorNow(last, since);
        }
        return anchor;
    }

    private Optional<ArchiveCheckpoint> anchorNow(Map<UUID, VoteRecord.Kind> last, long since) {
        LogHead head = log.head();
        long needed =
                last.entrySet().stream()
                        .mapToLong(one ->
                                primaryFirst
                                        .read(
                                                0,
                                                connection ->
                                                        minLogSizeIncluding(
                                                                connection,
                                                                one.getKey(),
                                                                one.getValue()))
                                        .value())
                        .max()
                        .orElse(0);
        // Prefer the checkpoint cosigned by witnesses, if it is recent enough.
        return Optional.ofNullable(head.witnessed())
                .filter(cosigned -> cosigned.size() >= Math.max(since, needed))
                .or(head::newest)
                .filter(signed -> signed.size() >= needed)
                .map(signed -> new ArchiveCheckpoint(signed, since, time.latest()));
    }

    /**
     * The smallest log size that includes a record; 0 if it predates the log, and the maximum if it
     * has no position yet.
     */
    private static long minLogSizeIncluding(
            Connection connection, UUID proposalId, VoteRecord.Kind kind) throws SQLException {
        Optional<LogEntry> entry = LogRecordRows.find(connection, proposalId, kind);
        return entry.isEmpty()
                ? 0
                : LogEntryRows.position(connection, entry.get())
                        .map(position -> position + 1)
                        .orElse(Long.MAX_VALUE);
    }

    /** Uses the text that proposal-service shows now, so that the verifier detects a change. */
    private String vote(VoteToArchive result) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("format", format(result))
                .put("outcome", result.outcome())
                .setAll(proposals.wording(result.proposalId()))
                .toString();
    }

    /** The oldest archive format whose verifiers compute the same result. */
    private int format(VoteToArchive result) {
        int ofRules =
                result.box().rules().chairEnds() ? ArchiveFile.MEETING_FORMAT : ArchiveFile.FORMAT;
        int minFormat = Math.max(ofRules, result.box().kind().minArchiveFormat());
        if (minFormat >= ArchiveFile.INELIGIBLE_FORMAT) {
            return minFormat;
        }
        if (primaryFirst.read(0, connection -> hasIneligible(connection, result.box())).value()) {
            return ArchiveFile.INELIGIBLE_FORMAT;
        }
        JsonNode document = StrictJson.parse(result.document()).orElseThrow();
        boolean isSealed =
                document.has("sealed")
                        || (result.box().rules().isSecret()
                                && document.at("/cast/ballots").asText().equals("0"));
        return isSealed ? ArchiveFile.SEALED_FORMAT : minFormat;
    }

    private static boolean hasIneligible(Connection connection, Box box) throws SQLException {
        return !WithdrawalRows.find(connection, box).isEmpty()
                || ElectorateRows.find(connection, box.proposalId())
                        .map(Electorate::proxies)
                        .isPresent();
    }
}
