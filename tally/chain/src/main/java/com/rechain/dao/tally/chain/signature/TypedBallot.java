package com.rechain.dao.tally.chain.signature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import java.util.List;
import java.util.UUID;

/**
 * A ballot as a wallet shows and signs it (EIP-712). Its domain names no chain, so that the voter
 * need not switch networks. It has no time of signing, so that the owners of a Safe can take days.
 * New programs sign it as a {@link TokenBallot}.
 *
 * @param choice from {@link ChoiceWords}
 * @param reason empty if there is none
 * @param contentHash from {@link #contentHash(JsonNode)}
 */
public record TypedBallot(
        Address voter,
        UUID proposal,
        String title,
        String choice,
        String reason,
        long revision,
        String contentHash) {

    private static final Eip712BallotType TYPE =
            new Eip712BallotType(
                    "address voter,string proposal,string title,string choice,string reason,uint32 revision,bytes32 contentHash");
    private static final List<String> CONTENT =
            List.of(
                    "actionsHash",
                    "bodyHash",
                    "choices",
                    "rulesHash",
                    "spaceId",
                    "startsAt",
                    "title");

    /**
     * The SHA-256, in hexadecimal, of the fields of a {@code PUBLISHED} record that a voter agrees
     * to.
     */
    public static String contentHash(JsonNode published) {
        ObjectNode content = JsonNodeFactory.instance.objectNode();
        CONTENT.forEach(field -> content.set(field, published.get(field)));
        return Sha256.hex(CanonicalJson.text(content));
    }

    /** The hash that is signed. */
    public byte[] hash() {
        return TYPE.hash(message());
    }

    /** The argument of {@code eth_signTypedData_v4}. */
    public ObjectNode typedData() {
        return TYPE.typedData(message());
    }

    ObjectNode message() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("voter", voter.hex())
                .put("proposal", proposal.toString())
                .put("title", title)
                .put("choice", choice)
                .put("reason", reason)
                .put("revision", revision)
                .put("contentHash", "0x" + contentHash);
    }
}
