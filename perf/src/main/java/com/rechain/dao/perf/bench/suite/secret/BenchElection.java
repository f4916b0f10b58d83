package com.rechain.dao.perf.bench.suite.secret;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.perf.bench.trial.SeededSessions;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.PlatformDatabases;
import com.rechain.dao.perf.platform.Space;
import com.rechain.dao.perf.seed.Seeding;
import com.rechain.dao.perf.seed.layout.SeedLayout;
import com.rechain.dao.perf.seed.layout.SeedSize;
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
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;

/** A secret vote on For, Against and Abstain, whose voters have encrypted their ballots. */
record BenchElection(PlatformDatabases stores, UUID id, Instant endsAt, List<Voter> voters) {
    static final int VOTERS = 10_000;

    /** A member with a credential, and a ballot that is not sent yet. */
    record Voter(String token, Credential credential, String ballot) {}

    static BenchElection open(PlatformDatabases stores, int voters, Duration length)
            throws SQLException, InterruptedException {
        SeedSize size =
                new SeedSize(voters, 10, 0, 0, 1, Instant.now().truncatedTo(ChronoUnit.DAYS));
        SeedLayout layout = new SeedLayout(size);
        new Seeding(stores, System.out).seed(size);
        SeededSessions.open(stores);
        ApiClient anonymous = stores.anonymous().trying(5);
        List<String> tokens = each(voters, n -> signIn(anonymous, layout.accountId(0, n)));
        ApiClient owner = anonymous.as(tokens.getFirst());
        Instant endsAt = Instant.now().plus(length);
        String id =
                owner.post("/api/v1/proposals", draft(layout.ids().space(0), endsAt))
                        .orFail()
                        .text("id");
        owner.post("/api/v1/proposals/" + id + "/publish", Map.of()).orFail();
        String path = "/api/v1/proposals/" + id + "/ballot/credential";
        if (!Await.until(Duration.ofMinutes(5), () -> owner.get(path).succeeded())) {
            throw new IllegalStateException("the secret vote did not open");
        }
        Election election = Election.parse(owner.get(path).text("election"));
        System.out.println("  encrypting the ballots");
        return new BenchElection(
                stores,
                UUID.fromString(id),
                endsAt,
                each(
                        voters,
                        n -> {
                            Credential credential =
                                    new Credential(
                                            anonymous
                                                    .as(tokens.get(n))
                                                    .get(path)
                                                    .orFail()
                                                    .text("credential"));
                            return new Voter(
                                    tokens.get(n),
                                    credential,
                                    EncryptedBallot.encrypt(
                                            election,
                                            credential,
                                            List.of(List.of(n % 2, 1 - n % 2, 0))));
                        }));
    }

    /** Casts their ballots, four at a time. Returns how many were stored in a second. */
    double cast(List<Voter> some, LongAdder stored) {
        long began = System.nanoTime();
        ApiClient anonymous = stores.anonymous().trying(5);
        Space.inParallel(
                some.stream()
                        .<Callable<Reply>>map(one ->
                                () -> {
                                    Reply reply =
                                            anonymous
                                                    .as(one.token)
                                                    .put(
                                                            path("/ballot"),
                                                            Map.of("encrypted", one.ballot))
                                                    .orFail();
                                    stored.increment();
                                    return reply;
                                })
                        .toList());
        return some.size() * 1e9 / (System.nanoTime() - began);
    }

    /** Ballots with two votes, which only the last of their proofs gives away. */
    List<PlannedRequest> forged(int count) {
        Election election =
                Election.parse(
                        stores.anonymous()
                                .as(voters.getFirst().token)
                                .get(path("/ballot/credential"))
                                .text("election"));
        return voters.stream()
                .limit(count)
                .map(one ->
                        PlannedRequest.put(
                                path("/ballot"),
                                one.token,
                                Messages.object()
                                        .put(
                                                "encrypted",
                                                EncryptedBallot.encrypt(
                                                        election,
                                                        one.credential,
                                                        List.of(List.of(1, 1, 0))))
                                        .toString()))
                .toList();
    }

    /** Moves the end to now. Returns the seconds until the result can be read. */
    double close() throws SQLException {
        String which =
                " = UTC_TIMESTAMP(6) WHERE proposal_id = UNHEX('%s')"
                        .formatted(id.toString().replace("-", ""));
        long began = System.nanoTime();
        stores.change(
                Schema.VOTING,
                "UPDATE box SET ends_at" + which,
                "UPDATE secret_election SET due_at" + which);
        awaitResult();
        return (System.nanoTime() - began) / 1e9;
    }

    /** The request that casts the ballot of the voter {@code n}. */
    PlannedRequest ballot(long n) {
        Voter voter = voters.get((int) n);
        return PlannedRequest.put(
                path("/ballot"),
                voter.token,
                Messages.object().put("encrypted", voter.ballot).toString());
    }

    /** The number of ballots, once there is a result. */
    long counted() {
        awaitResult();
        return stores.anonymous().get(path("/tally")).orFail().json().required("ballots").asLong();
    }

    private void awaitResult() {
        ApiClient anonymous = stores.anonymous();
        if (!Await.until(Duration.ofMinutes(5), () -> anonymous.get(path("/result")).succeeded())) {
            throw new IllegalStateException("the secret vote has no result");
        }
    }

    /** Saves the file of the archive that belenios-tool reads. */
    Path publicData(Path folder) throws IOException {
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

    private static String signIn(ApiClient anonymous, UUID accountId) {
        return anonymous
                .with("Cookie", SeededSessions.cookie(accountId))
                .with("X-Requested-With", "bench")
                .send("POST", "/api/v1/auth/refresh", null)
                .orFail()
                .text("accessToken");
    }

    private static <T> List<T> each(int voters, IntFunction<T> ofVoter) {
        return Space.inParallel(
                IntStream.range(0, voters)
                        .<Callable<T>>mapToObj(n -> () -> ofVoter.apply(n))
                        .toList());
    }
}
