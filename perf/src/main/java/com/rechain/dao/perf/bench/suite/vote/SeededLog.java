package com.rechain.dao.perf.bench.suite.vote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.seed.layout.SeededProposal;
import com.rechain.dao.services.Schema;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.BallotLabel;
import com.rechain.dao.tally.record.VoteRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;

/**
 * Adds a seeded open vote to the ballot log and ends it, so that it has a complete archive.
 *
 * @param end a past time after the last ballot
 */
record SeededLog(PlatformDatabases stores, SeededProposal vote, Instant end) {
    /** SQL for the hash of a {@link BallotLabel}, so that the ballots stay in the database. */
    private static final String LABEL =
            """
            UNHEX(SHA2(CONCAT('{"ballotHash":"', LOWER(HEX(ballot_hash)), '","kind":"BALLOT","proposalId":"%s","revision":"', revision,
            '","salt":"', LEFT(SHA2(CONCAT('label ', LOWER(HEX(nonce))), 256), 32), '","voterId":"',
            LOWER(INSERT(INSERT(INSERT(INSERT(HEX(voter_id), 21, 0, '-'), 17, 0, '-'), 13, 0, '-'), 9, 0, '-')), '"}'), 256))\
            """;

    private static final Duration MAX_WAIT = Duration.ofMinutes(15);

    /** Queues the vote and all its ballots, and waits until the sequencer has logged them. */
    void fill() {
        Reply shown = stores.anonymous().get(path("")).orFail();
        queue(
                new VoteRecord(VoteRecord.Kind.PUBLISHED, vote.id())
                        .with(VoteRecord.LOG_FORMAT, 2)
                        .with("spaceId", vote.spaceId())
                        .with("title", shown.text("title"))
                        .with("bodyHash", Sha256.hex(shown.text("body")))
                        .withAll("choices", vote.options())
                        .with("rulesHash", vote.rules().hash())
                        .with("startsAt", vote.startsAt())
                        .with("endsAt", end));
        Reply electorate = stores.anonymous().get(path("/electorate")).orFail();
        queue(
                new VoteRecord(VoteRecord.Kind.ELECTORATE, vote.id())
                        .with("merkleRoot", electorate.text("merkleRoot"))
                        .with("invitees", 0)
                        .with("weightDecimals", electorate.json().path("weightDecimals").asInt()));
        stores.sql(Schema.VOTING)
                .execute(
                        """
                        INSERT INTO log_queue (lane, id, entries)
                        SELECT 0, LEFT(ballot_hash, 2), GROUP_CONCAT(proposal_id, %s, proposal_id, ballot_hash SEPARATOR '')
                        FROM ballot_revision WHERE proposal_id = %s GROUP BY LEFT(ballot_hash, 2)\
                        """
                                .formatted(LABEL.formatted(vote.id()), id()));
        if (!Await.until(
                MAX_WAIT,
                () ->
                        stores.sql(Schema.VOTING).queryLong("SELECT 1 FROM log_queue LIMIT 1")
                                == 0)) {
            throw new IllegalStateException("the sequencer did not log the ballots");
        }
    }

    /** Sets the ballot box's end to {@code end}. Returns the seconds until there is a result. */
    double close() {
        Instant now = Instant.now();
        stores.sql(Schema.VOTING)
                .execute(
                        "UPDATE box SET ends_at = '%s' WHERE proposal_id = %s"
                                .formatted(end.toString().replace("Z", ""), id()));
        LoadTestSpace.awaitReadable(stores.anonymous(), path("/result"), MAX_WAIT);
        return Duration.between(now, Instant.now()).toMillis() / 1e3;
    }

    String path(String rest) {
        return "/api/v1/proposals/" + vote.id() + rest;
    }

    private void queue(VoteRecord record) {
        String document = record.canonical("0".repeat(32));
        String hash = Sha256.hex(document);
        stores.sql(Schema.VOTING)
                .execute(
                        "INSERT INTO log_record (proposal_id, record_hash, kind, document) VALUES (%s, x'%s', '%s', x'%s')"
                                .formatted(
                                        id(),
                                        hash,
                                        record.kind(),
                                        HexFormat.of().formatHex(document.getBytes(UTF_8))),
                        "INSERT INTO log_queue (lane, id, entries) VALUES (0, x'%s', CONCAT(%s, x'%s'))"
                                .formatted(hash.substring(0, 32), id(), hash));
    }

    private String id() {
        return "x'" + vote.id().toString().replace("-", "") + "'";
    }
}
