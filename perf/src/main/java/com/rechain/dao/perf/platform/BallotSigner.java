package com.rechain.dao.perf.platform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.devstack.chain.Wallet;
import com.rechain.dao.devstack.client.ApiClient;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Signs the ballots of a token vote with three options, without a request for each ballot.
 *
 * @param typedData the EIP-712 data to sign, one per option
 */
public record BallotSigner(List<JsonNode> typedData) {

    /** Fetches the typed data of an open vote. */
    public static BallotSigner of(ApiClient anonymous, UUID proposal, Wallet anyHolder) {
        String path = "/api/v1/proposals/" + proposal + "/ballot/typed-data";
        return new BallotSigner(
                Stream.of(1, 2, 3)
                        .map(choice -> Map.of("voter", anyHolder.address(), "choice", choice))
                        .map(ballot -> anonymous.post(path, ballot).orFail().json())
                        .map(answer -> answer.required("typedData"))
                        .toList());
    }

    /**
     * Returns the body of a signed ballot.
     *
     * @param choice from 1; a choice that the vote lacks gets the signature of its last option
     * @param reason empty for none
     */
    public String sign(Wallet holder, int choice, int revision, String reason) {
        JsonNode typed = typedData.get(Math.min(choice, typedData.size()) - 1).deepCopy();
        typed.withObject("/message")
                .put("voter", holder.address())
                .put("revision", revision)
                .put("reason", reason);
        ObjectNode ballot =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("voter", holder.address())
                        .put("choice", choice)
                        .put("revision", revision)
                        .put("signature", holder.signTypedData(typed));
        return (reason.isEmpty() ? ballot : ballot.put("reason", reason)).toString();
    }
}
