package com.rechain.dao.tally.secret.group;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.bouncycastle.math.ec.rfc7748.X25519Field;

/**
 * Speeds up {@link DiscreteLog}: lists lookup keys of the points {@code start}, {@code start +
 * step}, {@code start + 2 step} and so on. A key is 64 bits of the coordinate y, which a point
 * shares with its negative.
 *
 * <p>The curve's library needs a division for each y, which costs as much as 260 multiplications.
 * Here a batch of points shares one (Montgomery's trick). This is only for searching: the library
 * must confirm each hit.
 */
final class PointSequence {
    private static final BigInteger PRIME =
            BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));

    /** The constant of the curve -x² + y² = 1 + d x² y². */
    private static final int[] D =
            element(
                    "%064x"
                            .formatted(
                                    BigInteger.valueOf(-121_665)
                                            .multiply(BigInteger.valueOf(121_666).modInverse(PRIME))
                                            .mod(PRIME)));

    private final Affine[] offsets;
    private final Point stride;

    private record Affine(int[] x, int[] y, int[] xy) {}

    /**
     * @param batch the number of points that share a division
     */
    PointSequence(Point step, int batch) {
        offsets = new Affine[batch];
        Point offset = Point.ZERO;
        for (int i = 0; i < batch; i++) {
            offsets[i] = affine(offset);
            offset = offset.plus(step);
        }
        stride = offset;
    }

    /** The distance from the start of one batch to that of the next. */
    Point stride() {
        return stride;
    }

    /** The keys of one batch. */
    long[] keysFrom(Point start) {
        Affine from = affine(start);
        int[] dxy = product(D, from.xy);
        int[][] dividends = new int[offsets.length][];
        int[][] divisors = new int[offsets.length][];
        int[] allDivisors = X25519Field.create();
        X25519Field.one(allDivisors);
        for (int i = 0; i < offsets.length; i++) {
            // The y of a sum is (y1 y2 + x1 x2) / (1 - d x1 y1 x2 y2). The divisor is never 0.
            dividends[i] = product(from.y, offsets[i].y);
            X25519Field.add(dividends[i], product(from.x, offsets[i].x), dividends[i]);
            divisors[i] = product(dxy, offsets[i].xy);
            X25519Field.negate(divisors[i], divisors[i]);
            X25519Field.addOne(divisors[i]);
            X25519Field.mul(dividends[i], allDivisors, dividends[i]);
            X25519Field.mul(allDivisors, divisors[i], allDivisors);
        }
        // Each dividend has been multiplied by the divisors before its own.
        int[] inverse = X25519Field.create();
        X25519Field.invVar(allDivisors, inverse);
        long[] keys = new long[offsets.length];
        for (int i = offsets.length - 1; i >= 0; i--) {
            keys[i] = key(product(dividends[i], inverse));
            X25519Field.mul(inverse, divisors[i], inverse);
        }
        return keys;
    }

    /** A point's text has y, and in its highest bit whether x is odd. */
    private static Affine affine(Point point) {
        String text = point.toString();
        int[] y = element(text);
        int[] dividend = product(y, y);
        int[] divisor = product(D, dividend);
        X25519Field.subOne(dividend);
        X25519Field.addOne(divisor);
        int[] x = X25519Field.create();
        BrokenException.unless(
                X25519Field.sqrtRatioVar(dividend, divisor, x), "a point is outside the group");
        X25519Field.normalize(x);
        if ((x[0] & 1) != HexFormat.fromHexDigit(text.charAt(0)) >> 3) {
            X25519Field.negate(x, x);
        }
        return new Affine(x, y, product(x, y));
    }

    private static int[] element(String hex) {
        int[] element = X25519Field.create();
        X25519Field.decode255(Point.reversed(HexFormat.of().parseHex(hex)), element);
        return element;
    }

    private static int[] product(int[] one, int[] other) {
        int[] product = X25519Field.create();
        X25519Field.mul(one, other, product);
        return product;
    }

    private static long key(int[] y) {
        byte[] bytes = new byte[32];
        X25519Field.normalize(y);
        X25519Field.encode(y, bytes);
        return ByteBuffer.wrap(bytes).getLong();
    }
}
