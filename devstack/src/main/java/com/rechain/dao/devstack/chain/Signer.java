package com.rechain.dao.devstack.chain;

import static com.rechain.dao.devstack.chain.EthereumEncoding.arguments;
import static com.rechain.dao.devstack.chain.EthereumEncoding.bytes;
import static com.rechain.dao.devstack.chain.EthereumEncoding.hex;
import static com.rechain.dao.devstack.chain.EthereumEncoding.keccak;
import static com.rechain.dao.devstack.chain.EthereumEncoding.number;
import static com.rechain.dao.devstack.chain.EthereumEncoding.utf8;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;

/** A wallet's key for the demo, the bench and tests. It is not fit to guard anything of value. */
public final class Signer implements Wallet {

    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");
    private static final BigInteger ORDER = CURVE.getN();

    /** The keys of the phrase "test test … junk", which every anvil prints at its start. */
    private static final List<String> WELL_KNOWN_KEYS =
            List.of(
                    "0xac0974bec39a17e36ba4a6b4d238ff944bacb478cbed5efcae784d7bf4f2ff80",
                    "0x59c6995e998f97a5a0044966f0945389dc9e86dae88c7a8412f4603b6b78690d",
                    "0x5de4111afa1a4b94908f83103eb1f1706367c2e68ca870fc3fb9a804cdab365a",
                    "0x7c852118294e51e653712a81e05800f419141751be58f605c371e15141b007a6",
                    "0x47e179ec197488593b187f80a00eb0da91f1b9d0b13f8733639f19c30a34926a",
                    "0x8b3a350cf5c34c9194ca85829a2df0ec3153be0318b5e2d3348e872092edffba",
                    "0x92db14e403b83dfe3df233f83dfa3a0d7096f21ca9b0d6d6b8d88b2b4ec1564e",
                    "0x4bbbf85ce3377467afe5d46f804f221813b2bb87f24d81f60f1fcdbf7cbf4356",
                    "0xdbda1821b80551c9d65939329250298aa3472ba22feea921c0cf5d620ea67b97",
                    "0x2a871d0798f97d79848a013d4936a73bf4cc922c825d33c1cf7073dff6d409c6");

    private final BigInteger key;
    private final String address;

    private Signer(BigInteger key) {
        this.key = key;
        byte[] point = timesGenerator(key).getEncoded(false);
        this.address =
                EthereumEncoding.address(hex(keccak(Arrays.copyOfRange(point, 1, point.length))));
    }

    /** One of anvil's ten well-known accounts; the index starts at 0. */
    public static Signer demo(int index) {
        return new Signer(number(WELL_KNOWN_KEYS.get(index)));
    }

    /** The same seed gives the same key. */
    public static Signer of(String seed) {
        return new Signer(new BigInteger(1, keccak(utf8(seed))).mod(ORDER));
    }

    public static Signer random() {
        return of(UUID.randomUUID().toString());
    }

    @Override
    public String address() {
        return address;
    }

    public String privateKey() {
        return "0x" + arguments(key);
    }

    /** Returns r, the lower s, and v as 27 or 28. The nonce follows RFC 6979, as in wallets. */
    @Override
    public String sign(byte[] hash) {
        HMacDSAKCalculator nonces = new HMacDSAKCalculator(new SHA256Digest());
        nonces.init(ORDER, key, hash);
        BigInteger nonce = nonces.nextK();
        ECPoint point = timesGenerator(nonce);
        BigInteger r = point.getAffineXCoord().toBigInteger().mod(ORDER);
        BigInteger s =
                BigIntegers.modOddInverse(ORDER, nonce)
                        .multiply(new BigInteger(1, hash).add(r.multiply(key)))
                        .mod(ORDER);
        boolean high = s.compareTo(ORDER.shiftRight(1)) > 0;
        boolean odd = point.getAffineYCoord().testBitZero() != high;
        return "0x" + arguments(r, high ? ORDER.subtract(s) : s) + (odd ? "1c" : "1b");
    }

    /** The hash of a text by EIP-191. */
    public static byte[] hashMessage(String text) {
        return keccak(utf8("\u0019Ethereum Signed Message:\n" + utf8(text).length + text));
    }

    /** The hash of typed data by EIP-712. Nested types and arrays are not supported. */
    public static byte[] hashTypedData(JsonNode data) {
        JsonNode types = data.required("types");
        String domain = hashStruct(types, "EIP712Domain", data.required("domain"));
        String message =
                hashStruct(types, data.required("primaryType").asText(), data.required("message"));
        return keccak(bytes("0x1901" + arguments(domain, message)));
    }

    private static String hashStruct(JsonNode types, String struct, JsonNode values) {
        List<String> fields = new ArrayList<>();
        List<Object> words = new ArrayList<>();
        for (JsonNode field : types.required(struct)) {
            String name = field.required("name").asText();
            String type = field.required("type").asText();
            String value = values.required(name).asText();
            fields.add(type + " " + name);
            words.add(
                    switch (type) {
                        case "string" -> hex(keccak(utf8(value)));
                        case "address", "bytes32" -> value;
                        default -> new BigInteger(value);
                    });
        }
        words.addFirst(hex(keccak(utf8(struct + "(" + String.join(",", fields) + ")"))));
        return hex(keccak(bytes("0x" + arguments(words.toArray()))));
    }

    private static ECPoint timesGenerator(BigInteger factor) {
        return new FixedPointCombMultiplier().multiply(CURVE.getG(), factor).normalize();
    }
}
