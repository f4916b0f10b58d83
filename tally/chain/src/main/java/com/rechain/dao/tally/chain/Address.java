package com.rechain.dao.tally.chain;

import com.rechain.dao.tally.json.Parsed;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The Ethereum address of a wallet or a contract.
 *
 * @param hex {@code 0x} and 40 digits in lower case
 */
public record Address(String hex) implements Comparable<Address> {

    private static final Pattern LOWER_CASE = Pattern.compile("0x[0-9a-f]{40}");

    public static final int BYTES = 20;
    public static final Address ZERO = of(new byte[BYTES]);

    public Address {
        if (!LOWER_CASE.matcher(hex).matches()) {
            throw new IllegalArgumentException(
                    "an address has 0x and 40 hexadecimal digits in lower case");
        }
    }

    /** Reads an address in any case. Mixed case must be the checksum of EIP-55. */
    public static Parsed<Address> parse(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (!text.startsWith("0x") || !LOWER_CASE.matcher(lower).matches()) {
            return Parsed.refused(
                    "", "address", "An address is expected: 0x and 40 hexadecimal digits.");
        }
        Address address = new Address(lower);
        boolean hasOneCase =
                text.equals(lower) || text.endsWith(lower.substring(2).toUpperCase(Locale.ROOT));
        return hasOneCase || text.equals(address.checksummed())
                ? new Parsed.Accepted<>(address)
                : Parsed.refused(
                        "",
                        "address-checksum",
                        "This address has a typing error: its capital letters do not match its checksum. Copy it again.");
    }

    /** Reads an address that is known to be valid. */
    public static Address of(String text) {
        return parse(text).orElseThrow();
    }

    public static Address of(byte[] bytes) {
        return new Address(Hex.of(bytes));
    }

    public byte[] bytes() {
        return Hex.bytes(hex);
    }

    /** The mixed case of EIP-55, which wallets show. */
    public String checksummed() {
        String hash = Hex.of(Keccak.of(hex.substring(2)));
        char[] text = hex.toCharArray();
        for (int i = 2; i < text.length; i++) {
            if (hash.charAt(i) >= '8') {
                text[i] = Character.toUpperCase(text[i]);
            }
        }
        return new String(text);
    }

    @Override
    public int compareTo(Address other) {
        return hex.compareTo(other.hex);
    }

    @Override
    public String toString() {
        return hex;
    }
}
