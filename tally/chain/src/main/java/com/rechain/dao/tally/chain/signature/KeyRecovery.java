package com.rechain.dao.tally.chain.signature;

import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Keccak;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.ec.ECAlgorithms;
import org.bouncycastle.math.ec.ECFieldElement;
import org.bouncycastle.math.ec.ECPoint;
import org.bouncycastle.util.BigIntegers;

/**
 * Finds the key that has made an ECDSA signature on secp256k1 (SEC 1, section 4.1.6). This runs for
 * every signed ballot. All inputs are public, so it need not take constant time.
 */
public final class KeyRecovery {

    private static final int SCALAR = 32;

    /**
     * The custom curve has fixed-width arithmetic, and an endomorphism that halves the doublings.
     */
    private static final X9ECParameters CURVE = CustomNamedCurves.getByName("secp256k1");

    private static final BigInteger ORDER = CURVE.getN();

    private KeyRecovery() {}

    public static boolean isSignedBy(Address address, byte[] hash, byte[] signature) {
        return signer(hash, signature).filter(address::equals).isPresent();
    }

    /**
     * The address of the signing key; empty if the bytes are no signature of a key.
     *
     * @param signature r, s and v. Most wallets write v as 27 or 28, and a Ledger as 0 or 1
     */
    public static Optional<Address> signer(byte[] hash, byte[] signature) {
        if (signature.length != 2 * SCALAR + 1) {
            return Optional.empty();
        }
        BigInteger r = new BigInteger(1, signature, 0, SCALAR);
        BigInteger s = new BigInteger(1, signature, SCALAR, SCALAR);
        int v = signature[2 * SCALAR];
        if (!isScalar(r) || !isScalar(s) || (v != 0 && v != 1 && v != 27 && v != 28)) {
            return Optional.empty();
        }
        BigInteger inverse = BigIntegers.modOddInverseVar(ORDER, r);
        BigInteger timesGenerator = new BigInteger(1, hash).negate().multiply(inverse).mod(ORDER);
        BigInteger timesNonce = s.multiply(inverse).mod(ORDER);
        return point(r, v == 1 || v == 28)
                .map(nonce ->
                        ECAlgorithms.sumOfTwoMultiplies(
                                CURVE.getG(), timesGenerator, nonce, timesNonce))
                .filter(key -> !key.isInfinity())
                .map(KeyRecovery::address);
    }

    private static boolean isScalar(BigInteger number) {
        return number.signum() > 0 && number.compareTo(ORDER) < 0;
    }

    private static Optional<ECPoint> point(BigInteger r, boolean isOdd) {
        ECFieldElement x = CURVE.getCurve().fromBigInteger(r);
        return Optional.ofNullable(x.square().multiply(x).add(CURVE.getCurve().getB()).sqrt())
                .map(y -> y.testBitZero() == isOdd ? y : y.negate())
                .map(y -> CURVE.getCurve().createPoint(r, y.toBigInteger()));
    }

    private static Address address(ECPoint key) {
        // ECPoint.normalize would draw a blinding factor from a shared SecureRandom.
        ECPoint[] affine = {key};
        CURVE.getCurve().normalizeAll(affine);
        byte[] hash =
                Keccak.of(
                        affine[0].getAffineXCoord().getEncoded(),
                        affine[0].getAffineYCoord().getEncoded());
        return Address.of(Arrays.copyOfRange(hash, hash.length - Address.BYTES, hash.length));
    }
}
