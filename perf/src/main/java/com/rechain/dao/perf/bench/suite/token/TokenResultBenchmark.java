package com.rechain.dao.perf.bench.suite.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.chain.contract.DemoToken;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.BenchmarkRun;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.platform.LoadTestSpace;
import com.rechain.dao.perf.platform.TemporaryFolder;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the time to the result of a secret token vote with that of an open vote. */
public final class TokenResultBenchmark implements Benchmark {
    private static final FigureTarget RESULT =
            FigureTarget.of("from the end to the result", "s").ratioAtMost(2);
    private static final int VOTERS = 1_000;

    /** The supply is just below the limit of 10¹¹ and has no decimals that a vote could drop. */
    private static final int TOKENS_EACH = 99_900_000;

    private record Holder(Signer wallet, int option, ApiClient api) {}

    @Override
    public BenchmarkDeclaration declaration() {
        return BenchmarkDeclaration.of(
                "token-result",
                "The wait for the result of a secret token vote with 1,000 ballots and all the weight that it can have.",
                "an open vote of the same holders",
                "All holders vote on For, Against and Abstain. The chair ends one vote after the other.",
                RESULT);
    }

    @Override
    public void measure(BenchmarkRun trial) throws Exception {
        try (TemporaryFolder folder = new TemporaryFolder(Files.createTempDirectory("dao-chain"));
                Anvil anvil = Anvil.start(folder.path())) {
            List<Signer> wallets = Stream.generate(Signer::random).limit(VOTERS).toList();
            DemoToken token = DemoToken.deploy(anvil.chain());
            token.mint(
                    wallets.stream()
                            .collect(
                                    Collectors.toMap(
                                            Signer::address, _ -> DemoToken.whole(TOKENS_EACH))));
            ApiClient anonymous =
                    trial.start(settings -> settings.withChain(anvil)).anonymous().withAttempts(5);
            LoadTestSpace space = LoadTestSpace.createForToken(anonymous, "holders", token);
            System.out.println("  signing the holders in");
            List<Holder> holders =
                    Parallel.map(
                            IntStream.range(0, VOTERS).boxed().toList(),
                            n ->
                                    new Holder(
                                            wallets.get(n),
                                            n % 3,
                                            SignedIn.withWallet(anonymous, wallets.get(n)).api()));
            trial.runRounds(_ -> {
                double open = secondsToResult(space, holders, false);
                trial.figures().add(RESULT, secondsToResult(space, holders, true), open);
            });
        }
    }

    private static double secondsToResult(
            LoadTestSpace space, List<Holder> holders, boolean isSecret) {
        Map<String, Object> draft = space.draft("Who is counted first?");
        Map<String, Object> rules = new HashMap<>(Map.of("ending", Map.of("chair", true)));
        if (isSecret) {
            rules.put("secret", "belenios-3.3.0");
        }
        draft.put("rules", rules);
        String path = "/api/v1/proposals/" + LoadTestSpace.publish(space.owner().api(), draft);
        LoadTestSpace.awaitReadable(
                holders.getFirst().api(),
                path + "/holders/" + holders.getFirst().wallet().address(),
                Duration.ofMinutes(1));
        Function<Holder, Map<String, ?>> choices =
                isSecret
                        ? encrypting(path, holders.getFirst())
                        : holder -> Map.of("choice", holder.option() + 1);
        System.out.println(isSecret ? "  voting in secret" : "  voting openly");
        Parallel.map(holders, holder -> cast(path, holder, choices.apply(holder)));

        // Ballots are still taken during the countdown of a close, which is longer in a secret
        // vote.
        Instant end =
                Instant.parse(
                        space.owner()
                                .api()
                                .post(path + "/close", Map.of())
                                .orFail()
                                .text("endsAt"));
        LoadTestSpace.awaitReadable(space.owner().api(), path + "/result", Duration.ofMinutes(5));
        return Duration.between(end, Instant.now()).toNanos() / 1e9;
    }

    private static Function<Holder, Map<String, ?>> encrypting(String path, Holder any) {
        String credentials = path + "/ballot/credential";
        LoadTestSpace.awaitReadable(any.api(), credentials, Duration.ofMinutes(1));
        Election election = Election.parse(any.api().get(credentials).text("election"));
        return holder -> {
            Credential credential =
                    new Credential(holder.api().get(credentials).orFail().text("credential"));
            List<Integer> ticks =
                    IntStream.range(0, 3).mapToObj(i -> i == holder.option() ? 1 : 0).toList();
            return Map.of(
                    "encrypted", EncryptedBallot.encrypt(election, credential, List.of(ticks)));
        };
    }

    private static Reply cast(String path, Holder holder, Map<String, ?> choice) {
        Map<String, Object> ballot = new HashMap<>(choice);
        ballot.put("voter", holder.wallet().address());
        ballot.put("revision", 1);
        JsonNode typed =
                holder.api()
                        .post(path + "/ballot/typed-data", ballot)
                        .orFail()
                        .json()
                        .path("typedData");
        ballot.put("signature", holder.wallet().signTypedData(typed));
        return holder.api().put(path + "/ballot", ballot).orFail();
    }
}
