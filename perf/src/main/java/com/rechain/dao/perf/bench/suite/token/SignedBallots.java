package com.rechain.dao.perf.bench.suite.token;

import com.rechain.dao.devstack.client.ApiClient;
import java.util.ArrayDeque;
import java.util.stream.IntStream;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import com.rechain.dao.perf.load.PlannedRequest;
import java.util.Queue;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.perf.platform.Space;
import java.util.stream.Stream;
import java.util.UUID;

/**
 * First ballots of holders, signed ahead of a load. None is a change, because a ballot that an
 * overloaded platform refuses would make all later revisions wrong.
 */
final class SignedBallots {
    private static final Map<String, String> HEADERS = Map.of("Content-Type", "application/json");

    private final Queue<PlannedRequest> signed = new ArrayDeque<>();
    private final Space space;
    private final ApiClient anyone;
    private final List<Signer> holders;

    SignedBallots(Space space, ApiClient anyone, List<Signer> holders) {
        this.space = space;
        this.anyone = anyone;
        this.holders = holders;
    }

    /** Opens further votes and signs their ballots, until that many are ready. */
    void prepare(long ballots) {
        int votes = (int) Math.ceilDiv(Math.max(0, ballots - signed.size()), holders.size());
        if (votes > 0) {
            space.openProposals(votes).forEach(this::signAll);
        }
    }

    PlannedRequest next(long ignored) {
        return signed.remove();
    }

    private void signAll(UUID proposal) {
        String path = "/api/v1/proposals/" + proposal + "/ballot";
        List<JsonNode> byChoice =
                Stream.of(1, 2, 3)
                        .map(choice ->
                                Map.of("voter", holders.getFirst().address(), "choice", choice))
                        .map(ballot ->
                                anyone.post(path + "/typed-data", ballot)
                                        .orFail()
                                        .json()
                                        .path("typedData"))
                        .toList();
        signed.addAll(
                IntStream.range(0, holders.size())
                        .parallel()
                        .mapToObj(n -> body(holders.get(n), n % 3 + 1, byChoice.get(n % 3)))
                        .map(body -> new PlannedRequest("PUT", path, HEADERS, body))
                        .toList());
    }

    private static String body(Signer holder, int choice, JsonNode typedData) {
        JsonNode own = typedData.deepCopy();
        own.withObject("/message").put("voter", holder.address());
        return "{\"voter\":\"%s\",\"choice\":%d,\"revision\":1,\"signature\":\"%s\"}"
                .formatted(holder.address(), choice, holder.signTypedData(own));
    }
}
