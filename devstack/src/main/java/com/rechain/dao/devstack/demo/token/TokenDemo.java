package com.rechain.dao.devstack.demo.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.demo.DemoPictures;
import com.rechain.dao.devstack.demo.picture.Drawing;
import com.rechain.dao.devstack.demo.token.TokenScript.Ballot;
import com.rechain.dao.devstack.demo.token.TokenScript.Vote;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.Parallel;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates a community of {@link DemoTokenHolders} on a running platform. Keeps what already exists.
 */
public final class TokenDemo {

    private static final String PROPOSALS = "/api/v1/proposals";
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);
    private static final int CONFLICT = 409;

    private final TokenScript script = TokenScript.shipped();
    private final ApiClient anonymous;
    private final String contract;
    private final String tokenPath;

    public TokenDemo(URI gateway, String contract) {
        this.contract = contract;
        this.tokenPath = "/api/v1/chains/%d/tokens/%s".formatted(LocalChain.ID, contract);

        // With retries, because services that have just started may refuse some requests.
        this.anonymous = ApiClient.of(gateway).withAttempts(5);
    }

    /** The community's name in URLs. */
    public static String slug() {
        return String.valueOf(TokenScript.shipped().founding().get("slug"));
    }

    /**
     * Founds the community.
     *
     * @return a task that adds its delegates, votes and signed ballots
     */
    public Runnable begin() {
        ApiClient founder = signIn(DemoTokenHolders.FOUNDER, "Tidewatch stewards");
        founder.put(tokenPath, Map.of()).orFail();
        Map<String, Object> founding = new HashMap<>(script.founding());
        founding.put(
                "token",
                Map.of(
                        "chainId",
                        LocalChain.ID,
                        "contract",
                        contract,
                        "excluded",
                        List.of(DemoTokenHolders.TREASURY),
                        "delegation",
                        "TOKEN"));
        Reply founded = founder.post("/api/v1/spaces", founding);
        Reply space =
                founded.status() == CONFLICT ? founder.get("/api/v1/spaces/" + slug()) : founded;
        String id = space.orFail().text("id");
        return () -> complete(founder, id);
    }

    private void complete(ApiClient founder, String space) {
        for (String name : script.delegates()) {
            signIn(Signer.of(name), name)
                    .post("/api/v1/spaces/" + space + "/join", Map.of())
                    .orFail();
        }
        awaitState(founder, tokenPath, "READY");
        List<String> existingTitles =
                anonymous
                        .get(PROPOSALS + "?limit=100&spaceId=" + space)
                        .orFail()
                        .json()
                        .findValuesAsText("title");
        Instant begun = Instant.now();
        for (Vote vote : script.votes()) {
            if (!existingTitles.contains(String.valueOf(vote.draft().get("title")))) {
                // Extends the last (short) vote by the time taken so far, for slow machines.
                Instant now = Instant.now();
                holdVote(
                        vote,
                        founder,
                        space,
                        now.plus(Duration.parse(vote.lasts())).plus(Duration.between(begun, now)));
            }
        }
        new DemoPictures(space)
                .uploadDrawing(Drawing.TIDE_LOGO.fileName(), founder)
                .ifPresent(key ->
                        founder.update("PATCH", "/api/v1/spaces/" + space, _ -> Map.of("logo", key))
                                .orFail());
    }

    private void holdVote(Vote vote, ApiClient author, String space, Instant end) {
        Map<String, Object> draft = new HashMap<>(vote.draft());
        draft.put("spaceId", space);
        draft.put("endsAt", end.toString());
        String path = PROPOSALS + "/" + author.post(PROPOSALS, draft).orFail().text("id");
        author.post(path + "/publish", Map.of()).orFail();
        awaitState(author, path, "ACTIVE");
        Parallel.map(vote.ballots(), ballot -> cast(path + "/ballot", ballot));
    }

    private Reply cast(String path, Ballot ballot) {
        Signer voter = Signer.of(ballot.by());
        Map<String, Object> body =
                new HashMap<>(
                        Map.of("voter", voter.address(), "choice", ballot.choice(), "revision", 1));
        if (ballot.reason() != null) {
            body.put("reason", ballot.reason());
        }
        JsonNode typedData =
                anonymous.post(path + "/typed-data", body).orFail().json().required("typedData");
        body.put("signature", voter.signTypedData(typedData));
        return anonymous.put(path, body).orFail();
    }

    private ApiClient signIn(Signer wallet, String name) {
        ApiClient api = SignedIn.withWallet(anonymous, wallet).api();
        api.update("PATCH", "/api/v1/users/me", _ -> Map.of("displayName", name)).orFail();
        return api;
    }

    private static void awaitState(ApiClient api, String path, String state) {
        if (!Await.until(WAIT_LIMIT, () -> api.get(path).text("state").equals(state))) {
            throw new IllegalStateException(
                    "%s did not become %s: %s".formatted(path, state, api.get(path).body()));
        }
    }
}
