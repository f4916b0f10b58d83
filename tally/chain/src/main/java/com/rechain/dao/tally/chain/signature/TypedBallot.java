package com.rechain.dao.tally.chain.signature;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Keccak;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * A ballot as a wallet shows and signs it (EIP-712). It names no chain, so that the voter need not
 * switch networks, and no time, so that the owners of a Safe can take days.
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

    private static final String NAME = "REChain DAO";
    private static final String VERSION = "1";
    private static final String DOMAIN_FIELDS = "string name,string version";
    private static final String BALLOT_FIELDS =
            "address voter,string proposal,string title,string choice,string reason,uint32 revision,bytes32 contentHash";
    private static final List<String> CONTENT =
            List.of(
                    "actionsHash",
                    "bodyHash",
                    "choices",
                    "rulesHash",
                    "spaceId",
                    "startsAt",
                    "title");

    private static final byte[] PREFIX = {0x19, 0x01};
    private static final byte[] DOMAIN =
            Keccak.of(
                    Keccak.of("EIP712Domain(" + DOMAIN_FIELDS + ")"),
                    Keccak.of(NAME),
                    Keccak.of(VERSION));
    private static final byte[] TYPE = Keccak.of("Ballot(" + BALLOT_FIELDS + ")");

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
        byte[] message =
                Keccak.of(
                        TYPE,
                        Abi.encode(voter),
                        Keccak.of(proposal.toString()),
                        Keccak.of(title),
                        Keccak.of(choice),
                        Keccak.of(reason),
                        Abi.encode(revision),
                        HexFormat.of().parseHex(contentHash));
        return Keccak.of(PREFIX, DOMAIN, message);
    }

    /** The argument of {@code eth_signTypedData_v4}. */
    public ObjectNode typedData() {
        ObjectNode data = JsonNodeFactory.instance.objectNode().put("primaryType", "Ballot");
        ObjectNode types = data.putObject("types");
        describe(DOMAIN_FIELDS, types.putArray("EIP712Domain"));
        describe(BALLOT_FIELDS, types.putArray("Ballot"));
        data.putObject("domain").put("name", NAME).put("version", VERSION);
        data.putObject("message")
                .put("voter", voter.hex())
                .put("proposal", proposal.toString())
                .put("title", title)
                .put("choice", choice)
                .put("reason", reason)
                .put("revision", revision)
                .put("contentHash", "0x" + contentHash);
        return data;
    }

    private static void describe(String fields, ArrayNode type) {
        for (String field : fields.split(",", -1)) {
            int space = field.indexOf(' ');
            type.addObject()
                    .put("name", field.substring(space + 1))
                    .put("type", field.substring(0, space));
        }
    }
}
