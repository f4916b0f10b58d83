package com.rechain.dao.e2e.released.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.chain.Signer;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Continues a token vote that ran during the backup, up to a result that the chain confirms.
 *
 * <p>The vote lasts a hundred years, unless an admin closes it. A delegate has signed For with
 * 84,300 tokens, of which 3,050 are those of holder 6. Holder 13 has signed Against with 6,550.
 */
record RunningTokenVote(RestoredPlatform platform, Row box) {

    static List<RunningTokenVote> all(RestoredPlatform platform) {
        return platform.backup().rows("voting.box", "state", "OPEN").stream()
                .filter(box -> box.json("rules").has("token"))
                .map(box -> new RunningTokenVote(platform, box))
                .toList();
    }

    /** Holder 6 overrides the delegate, which changes the weight of a restored ballot. */
    void finish() {
        ApiClient admin = platform.signIn(platform.ownerOf(box.text("space_id"))).api();
        cast(Signer.of("holder 6"), Vote.ABSTAIN);
        admin.post(path("/close"), Map.of()).orFail();

        Reply result = Waiting.until(() -> admin.get(path("/result")), Reply::succeeded);
        assertThat(result.json().path("result").findValuesAsText("score"))
                .containsExactly(weight(81_250), weight(6_550), weight(3_050));
        LogChecks.verify(
                platform, box, new KeptFiles(platform, "votes/running-token").receiptOptions());
    }

    private void cast(Signer holder, int choice) {
        Map<String, Object> ballot =
                new HashMap<>(Map.of("voter", holder.address(), "choice", choice, "revision", 1));
        Reply toSign = platform.anyone().post(path("/ballot/typed-data"), ballot).orFail();
        ballot.put("signature", holder.signTypedData(toSign.json().path("typedData")));
        platform.anyone().put(path("/ballot"), ballot).orFail();
    }

    private String weight(int tokens) {
        return tokens + "0".repeat(box.json("rules").requiredAt("/token/weightDecimals").asInt());
    }

    private String path(String below) {
        return RestoredPlatform.API + "/proposals/" + box.text("proposal_id") + below;
    }
}
