package com.rechain.dao.tally.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.tally.chain.signature.KeyRecovery;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.tally.chain.token.TokenFacts;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Input from users and contracts is refused with its cause, or bounded. */
class MalformedInputTest {

    @ParameterizedTest
    @CsvSource({
        "0x7E5F4552091A69125d5DfCb7b8C2659029395BdF, typing error",
        "0x7e5f4552091a69125d5dfcb7b8c2659029395bd, 40 hexadecimal",
        "7e5f4552091a69125d5dfcb7b8c2659029395bdf, 0x and",
        "dao.eth, An address is expected"
    })
    void aWrongAddressIsExplained(String text, String cause) {
        assertThatThrownBy(() -> Address.of(text)).hasMessageContaining(cause);
    }

    @Test
    void anAddressInOneCaseNeedsNoChecksum() {
        assertThat(Address.of("0x" + "AB".repeat(20)))
                .isEqualTo(Address.of("0x" + "ab".repeat(20)));
    }

    @Test
    void aSignatureHasUpToEightKilobytes() {
        assertThat(Signatures.parse("0x").orElseThrow()).isEmpty();
        assertThat(Signatures.parse("0x" + "aB".repeat(8192)).orElseThrow()).hasSize(8192);
        assertThat(Signatures.parse("0x" + "ab".repeat(8193))).asString().contains("at most 8192");
        assertThat(List.of("", "ab", "0xa", "0xzz"))
                .allSatisfy(text ->
                        assertThat(Signatures.parse(text)).asString().contains("even number"));
    }

    /** No point has the x of 5. The last case gives the point at infinity. */
    @ParameterizedTest
    @CsvSource({
        "0, 1, 1b",
        "1, 0, 1b",
        "5, 1, 1b",
        "1, 1, 02",
        "1, 1, 1d",
        "1, 1, ''",
        "1, 1, 1b00",
        "1, fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141, 1b",
        "ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff, 1, 1b",
        "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798, 1, 1b"
    })
    void anImpossibleSignatureHasNoSigner(String r, String s, String v) {
        byte[] signature =
                Hex.bytes(Hex.of(Abi.encode(new BigInteger(r, 16), new BigInteger(s, 16))) + v);

        assertThat(KeyRecovery.signer(Abi.encode(1), signature)).isEmpty();
    }

    @Test
    void anOffsetOrALengthStaysWithinTheData() {
        for (byte[] data : List.of(Abi.encode(32), Abi.encode(32, 1), Abi.encode(32, 1L << 32))) {
            assertThatThrownBy(() -> Abi.bytes(data, 0, 0))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void theWordsOfATokenArePrintableAndShort() {
        TokenFacts facts =
                new TokenFacts(
                        " Ma\nk" + (char) 0x202e + "er\0\0",
                        "🌳".repeat(99),
                        0,
                        BigInteger.ONE,
                        false);

        assertThat(facts.name()).isEqualTo("Maker");
        assertThat(facts.symbol()).isEqualTo("🌳".repeat(16));
    }
}
