package com.rechain.dao.perf.bench.suite.vote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.services.Schema;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.VoteRecord;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;

/** Hands a seeded open vote to the sequencer and ends it, so that it gets a whole archive. */
record SeededLog(PlatformDatabases stores, SeededProposal vote) {
    private static final Duration MAX_WAIT = Duration.ofMinutes(15);

    /** Returns when the log has the vote and all its ballots. */
    void fill() throws SQLException {
        Reply shown = stores.anonymous().get(path("")).orFail();
        queue(
                new VoteRecord(VoteRecord.Kind.PUBLISHED, vote.id())
                        .with("spaceId", vote.spaceId())
                        .with("title", shown.text("title"))
                        .with("bodyHash", Sha256.hex(shown.text("body")))
                        .withAll("choices", vote.options())
                        .with("rulesHash", vote.rules().hash())
                        .with("startsAt", vote.startsAt())
                        .with("endsAt", vote.endsAt()));
        queue(
                new VoteRecord(VoteRecord.Kind.ELECTORATE, vote.id())
                        .with(
                                "merkleRoot",
                                stores.anonymous()
                                        .get(path("/electorate"))
                                        .orFail()
                                        .text("merkleRoot")));
        stores.change(
                Schema.VOTING,
                """
                INSERT INTO log_queue (lane, id, entries)
                SELECT 0, LEFT(ballot_hash, 2), GROUP_CONCAT(proposal_id, ballot_hash SEPARATOR '')
                FROM ballot WHERE proposal_id = %s GROUP BY LEFT(ballot_hash, 2)\
                """
                        .formatted(id()));
        if (!Await.until(MAX_WAIT, this::isQueueEmpty)) {
            throw new IllegalStateException("the sequencer did not log the ballots");
        }
    }

    /** Moves the end to now. Returns the seconds until the result can be read. */
    double close() throws SQLException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        queue(new VoteRecord(VoteRecord.Kind.END_MOVED, vote.id()).with("endsAt", now));
        stores.change(
                Schema.VOTING,
                "UPDATE box SET ends_at = '%s' WHERE proposal_id = %s"
                        .formatted(now.toString().replace("Z", ""), id()));
        ApiClient anonymous = stores.anonymous();
        if (!Await.until(MAX_WAIT, () -> anonymous.get(path("/result")).succeeded())) {
            throw new IllegalStateException("the vote has no result");
        }
        return Duration.between(now, Instant.now()).toMillis() / 1e3;
    }

    String path(String rest) {
        return "/api/v1/proposals/" + vote.id() + rest;
    }

    private void queue(VoteRecord record) throws SQLException {
        String document = record.canonical("0".repeat(32));
        String hash = Sha256.hex(document);
        stores.change(
                Schema.VOTING,
                "INSERT INTO log_record (proposal_id, record_hash, kind, document) VALUES (%s, x'%s', '%s', x'%s')"
                        .formatted(
                                id(),
                                hash,
                                record.kind(),
                                HexFormat.of().formatHex(document.getBytes(UTF_8))),
                "INSERT INTO log_queue (lane, id, entries) VALUES (0, x'%s', CONCAT(%s, x'%s'))"
                        .formatted(hash.substring(0, 32), id(), hash));
    }

    private boolean isQueueEmpty() {
        try (Connection primary = stores.primary(Schema.VOTING);
                Statement select = primary.createStatement();
                ResultSet rows = select.executeQuery("SELECT 1 FROM log_queue LIMIT 1")) {
            return !rows.next();
        } catch (SQLException e) {
            throw new IllegalStateException("Failed to read the queue of the log", e);
        }
    }

    private String id() {
        return "x'" + vote.id().toString().replace("-", "") + "'";
    }
}
