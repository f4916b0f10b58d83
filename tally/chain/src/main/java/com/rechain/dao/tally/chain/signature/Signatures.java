package com.rechain.dao.tally.chain.signature;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.Keccak;
import com.rechain.dao.tally.json.Parsed;

/** Reads signatures, and hashes the plain texts that wallets sign. */
public final class Signatures {

    public static final int MOST_BYTES = 8192;

    private Signatures() {}

    /** A signature can be empty: a Safe that has approved the message on its chain needs none. */
    public static Parsed<byte[]> parse(String text) {
        if (text.length() > 2 + 2 * MOST_BYTES) {
            return Parsed.refused(
                    "signature", "size", "A signature has at most %d bytes.".formatted(MOST_BYTES));
        }
        return Hex.parse(text)
                .<Parsed<byte[]>>map(Parsed.Accepted::new)
                .orElseGet(() ->
                        Parsed.refused(
                                "signature",
                                "hexadecimal",
                                "A signature is expected: 0x and an even number of hexadecimal digits."));
    }

    /** The hash that {@code personal_sign} signs (EIP-191). */
    public static byte[] personalHash(String text) {
        byte[] message = text.getBytes(UTF_8);
        return Keccak.of(
                ("\u0019Ethereum Signed Message:\n" + message.length).getBytes(UTF_8), message);
    }
}
