package com.rechain.dao.tally.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.signature.KeyRecovery;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.tally.chain.signature.TypedBallot;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.StrictJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Addresses, encodings, hashes and signatures agree with viem's, from {@code
 * web/tools/wallet-vectors.mjs}.
 */
class ViemVectorTest {

    static Stream<JsonNode> vectors() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/viem.jsonl")).stream()
                .map(line -> StrictJson.parse(line).orElseThrow());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("vectors")
    void anAddressHasItsChecksumAndItsId(JsonNode vector) {
        String hash = vector.get("accountHash").asText().substring(2, 34);
        char variant = "89ab".charAt(Character.digit(hash.charAt(16), 16) % 4);

        assertThat(address(vector).checksummed()).isEqualTo(vector.get("address").asText());
        assertThat(WalletId.of(137, address(vector)).toString().replace("-", ""))
                .isEqualTo(
                        hash.substring(0, 12)
                                + "8"
                                + hash.substring(13, 16)
                                + variant
                                + hash.substring(17));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("vectors")
    void aSignedTextGivesItsKeyAlsoFromALedger(JsonNode vector) {
        byte[] hash = Signatures.personalHash(vector.get("text").asText());
        byte[] signature = bytes(vector, "textSignature");

        assertThat(hash).isEqualTo(bytes(vector, "textHash"));
        assertThat(KeyRecovery.signer(hash, signature)).contains(address(vector));
        signature[64] -= 27;
        assertThat(KeyRecovery.signer(hash, signature)).contains(address(vector));
        signature[64] ^= 1;
        assertThat(KeyRecovery.isSignedBy(address(vector), hash, signature)).isFalse();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("vectors")
    void aSignedBallotGivesItsKey(JsonNode vector) {
        JsonNode message = vector.at("/typedData/message");
        TypedBallot ballot =
                new TypedBallot(
                        address(vector),
                        UUID.fromString(message.get("proposal").asText()),
                        message.get("title").asText(),
                        message.get("choice").asText(),
                        message.get("reason").asText(),
                        message.get("revision").asLong(),
                        message.get("contentHash").asText().substring(2));

        assertThat(CanonicalJson.text(ballot.typedData()))
                .isEqualTo(CanonicalJson.text(vector.get("typedData")));
        assertThat(ballot.hash()).isEqualTo(bytes(vector, "ballotHash"));
        assertThat(KeyRecovery.signer(ballot.hash(), bytes(vector, "ballotSignature")))
                .contains(address(vector));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("vectors")
    void aListOfStructsIsEncoded(JsonNode vector) {
        List<Abi.Tuple> calls =
                Stream.of("/text", "/typedData/message/title")
                        .map(path -> new Abi.Tuple(address(vector), true, vector.at(path).asText()))
                        .toList();

        assertThat(Abi.call("aggregate3((address,bool,bytes)[])", calls))
                .isEqualTo(bytes(vector, "multicall"));
    }

    private static Address address(JsonNode vector) {
        return Address.of(vector.get("address").asText());
    }

    private static byte[] bytes(JsonNode vector, String field) {
        return Hex.bytes(vector.get(field).asText());
    }
}
