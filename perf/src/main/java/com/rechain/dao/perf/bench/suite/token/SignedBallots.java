package com.rechain.dao.perf.bench.suite.token;

import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.platform.BallotSigner;
import com.rechain.dao.perf.platform.LoadTestSpace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Signs ballots before a load starts, in the same order as ordinary ballots: each token holder
 * votes once per proposal, then changes those ballots. A revision is signed only after the previous
 * one is stored.
 */
final class SignedBallots {
    private static final Map<String, String> HEADERS = Map.of("Content-Type", "application/json");

    private final Queue<PlannedRequest> signed = new ArrayDeque<>();
    private final List<Ballot> unsigned = new ArrayList<>();
    private final LoadTestSpace space;
    private final ApiClient anonymous;
    private final List<Signer> holders;

    private record Vote(String path, BallotSigner signer) {}

    private record Ballot(Vote vote, int holder, int revision) {}

    SignedBallots(LoadTestSpace space, ApiClient anonymous, List<Signer> holders) {
        this.space = space;
        this.anonymous = anonymous;
        this.holders = holders;
    }

    /** Ensures that this many signed ballots are ready, opening more votes if needed. */
    void prepare(long ballots) {
        if (signed.size() >= ballots) {
            return;
        }
        long missing = ballots - signed.size() - unsigned.size();
        if (missing > 0) {
            space.openProposals((int) Math.ceilDiv(missing, holders.size())).forEach(this::add);
        }
        signed.addAll(unsigned.parallelStream().map(this::sign).toList());
        unsigned.clear();
    }

    PlannedRequest next(long ignored) {
        return signed.remove();
    }

    private void add(UUID proposal) {
        String path = "/api/v1/proposals/" + proposal + "/ballot";
        Vote vote = new Vote(path, BallotSigner.of(anonymous, proposal, holders.getFirst()));
        IntStream.range(0, holders.size()).forEach(n -> unsigned.add(new Ballot(vote, n, 1)));
    }

    private PlannedRequest sign(Ballot ballot) {
        Signer holder = holders.get(ballot.holder());
        int option = (ballot.holder() + ballot.revision()) % 3;
        String body = ballot.vote().signer().sign(holder, option + 1, ballot.revision(), "");
        Ballot change = new Ballot(ballot.vote(), ballot.holder(), ballot.revision() + 1);
        return new PlannedRequest("PUT", ballot.vote().path(), HEADERS, body)
                .andThen(response -> unsigned.add(response.status() / 100 == 2 ? change : ballot));
    }
}
