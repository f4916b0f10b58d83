package com.rechain.dao.perf.bench.suite.secret;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.bench.trial.SeededSessions;
import com.rechain.dao.perf.bench.trial.SeededSessions.SignedInSpace;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.services.Schema;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.group.Messages;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;

/** A secret vote on For, Against and Abstain, whose voters have encrypted their ballots. */
record BenchElection(PlatformDatabases stores, UUID id, Instant endsAt, List<Voter> voters) {
    static final int VOTERS = 10_000;

    /** A member with an access token, a voting credential and a ballot that is not sent yet. */
    record Voter(String token, Credential credential, String ballot) {}

    static BenchElection open(PlatformDatabases stores, int voters, Duration length)
            throws SQLException, InterruptedException {
        SignedInSpace space = SeededSessions.seedSpace(stores, voters);
        List<String> tokens = space.accessTokens();
        ApiClient anonymous = stores.anonymous().withAttempts(5);
        ApiClient owner = anonymous.as(tokens.getFirst());
        Instant endsAt = Instant.now().plus(length);
        UUID id = LoadTestSpace.publish(owner, draft(space.id(), endsAt));
        String path = "/api/v1/proposals/" + id + "/ballot/credential";
        LoadTestSpace.awaitReadable(owner, path, Duration.ofMinutes(5));
        Election election = Election.parse(owner.get(path).text("election"));
        System.out.println("  encrypting the ballots");
        IntFunction<Voter> voter =
                n -> {
                    Reply issued = anonymous.as(tokens.get(n)).get(path).orFail();
                    Credential credential = new Credential(issued.text("credential"));
                    List<List<Integer>> ticks = List.of(List.of(n % 2, 1 - n % 2, 0));
                    String ballot = EncryptedBallot.encrypt(election, credential, ticks);
                    return new Voter(tokens.get(n), credential, ballot);
                };
        List<Integer> numbers = IntStream.range(0, voters).boxed().toList();
        return new BenchElection(stores, id, endsAt, Parallel.map(numbers, voter::apply));
    }

    /** Casts the voters' ballots, four at a time. Returns the ballots stored per second. */
    double cast(List<Voter> batch, LongAdder stored) {
        long began = System.nanoTime();
        ApiClient anonymous = stores.anonymous().withAttempts(5);
        Parallel.map(
                batch,
                voter -> {
                    Reply reply =
                            anonymous
                                    .as(voter.token)
                                    .put(path("/ballot"), Map.of("encrypted", voter.ballot))
                                    .orFail();
                    stored.increment();
                    return reply;
                });
        return batch.size() * 1e9 / (System.nanoTime() - began);
    }

    /** Invalid ballots that select two options. Only their last proof fails verification. */
    List<PlannedRequest> forged(int count) {
        Election election =
                Election.parse(
                        stores.anonymous()
                                .as(voters.getFirst().token)
                                .get(path("/ballot/credential"))
                                .text("election"));
        return voters.stream()
                .limit(count)
                .map(voter ->
                        request(
                                voter,
                                EncryptedBallot.encrypt(
                                        election, voter.credential, List.of(List.of(1, 1, 0)))))
                .toList();
    }

    /** Ends the vote now, in the database. Returns the seconds until the result is readable. */
    double close() {
        String setToNow = " = UTC_TIMESTAMP(6) WHERE proposal_id = ?";
        long began = System.nanoTime();
        stores.sql(Schema.VOTING).update("UPDATE box SET ends_at" + setToNow, id);
        stores.sql(Schema.VOTING).update("UPDATE secret_election SET due_at" + setToNow, id);
        awaitResult();
        return (System.nanoTime() - began) / 1e9;
    }

    PlannedRequest ballot(long n) {
        Voter voter = voters.get((int) n);
        return request(voter, voter.ballot);
    }

    /** Waits for the result and returns the number of counted ballots. */
    long awaitBallotCount() {
        awaitResult();
        return stores.anonymous().get(path("/tally")).orFail().json().required("ballots").asLong();
    }

    private void awaitResult() {
        LoadTestSpace.awaitReadable(stores.anonymous(), path("/result"), Duration.ofMinutes(5));
    }

    /** Downloads the archive and extracts {@code election.bel}, which belenios-tool reads. */
    Path downloadElectionFile(Path folder) throws IOException {
        Path file = Files.createDirectories(folder).resolve("election.bel");
        URL archive = stores.gateway().resolve(path("/ballots/export/archive")).toURL();
        try (ZipInputStream zip = new ZipInputStream(archive.openStream())) {
            while (!Objects.requireNonNull(zip.getNextEntry(), "the archive has no election.bel")
                    .getName()
                    .equals("election.bel")) {
                zip.closeEntry();
            }
            Files.copy(zip, file);
        }
        return file;
    }

    private String path(String rest) {
        return "/api/v1/proposals/" + id + rest;
    }

    private PlannedRequest request(Voter voter, String encrypted) {
        String body = Messages.object().put("encrypted", encrypted).toString();
        return PlannedRequest.put(path("/ballot"), voter.token, body);
    }

    private static Map<String, Object> draft(UUID spaceId, Instant endsAt) {
        return Map.of(
                "spaceId",
                spaceId,
                "title",
                "The secret vote of the benchmark",
                "body",
                "Its body has a few sentences, as many proposals do. ".repeat(4),
                "system",
                "basic",
                "rules",
                Map.of("secret", "belenios-3.3.0"),
                "endsAt",
                endsAt.toString());
    }
}
