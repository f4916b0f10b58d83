package com.rechain.dao.tally.secret.group;

import cafe.cryptography.curve25519.CompressedEdwardsY;
import cafe.cryptography.curve25519.Constants;
import cafe.cryptography.curve25519.EdwardsBasepointTable;
import cafe.cryptography.curve25519.EdwardsPoint;
import cafe.cryptography.curve25519.InvalidEncodingException;
import cafe.cryptography.curve25519.Scalar;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A point of the Ed25519 group. As text it is 64 hexadecimal digits, big-endian. */
public final class Point {
    public static final Point ZERO = new Point(EdwardsPoint.IDENTITY, null);
    public static final Point BASE = new Point(Constants.ED25519_BASEPOINT, null);

    private static final Pattern TEXT = Pattern.compile("[0-9a-f]{64}");
    private static final String OUTSIDE = "a point is outside the group";

    private final EdwardsPoint point;

    /** Cached, because encoding a point takes a division. */
    private @Nullable String text;

    /** Computed lazily. Racing threads may each compute their own. */
    private @Nullable PointMultiples powers;

    private Point(EdwardsPoint point, @Nullable String text) {
        this.point = point;
        this.text = text;
    }

    /** Refuses small-order points and non-canonical encodings, which the library accepts. */
    public static Point parse(String text) {
        Point read = parseChecked(text);
        EdwardsPoint timesOrder =
                PointMultiples.sum(List.of(new PointMultiples.Term(read.powers(), Scalars.ORDER)));
        BrokenException.unless(
                write(read.point).equals(text) && write(timesOrder).equals(ZERO.toString()),
                OUTSIDE);
        return read;
    }

    /** Reads a text that {@link #parse} has accepted before, in a twentieth of the time. */
    public static Point parseChecked(String text) {
        BrokenException.unless(TEXT.matcher(text).matches(), OUTSIDE);
        try {
            return new Point(
                    new CompressedEdwardsY(reversed(HexFormat.of().parseHex(text))).decompress(),
                    text);
        } catch (InvalidEncodingException _) {
            throw new BrokenException(OUTSIDE);
        }
    }

    /** A multiple of the base point. */
    public static Point of(BigInteger factor) {
        return new Point(Constants.ED25519_BASEPOINT_TABLE.multiply(scalar(factor)), null);
    }

    public static Point sum(List<Point> points) {
        return points.stream().reduce(ZERO, Point::plus);
    }

    public Point plus(Point other) {
        return new Point(point.add(other.point), null);
    }

    public Point minus(Point other) {
        return new Point(point.subtract(other.point), null);
    }

    /** Multiplies in constant time. */
    public Point times(BigInteger secret) {
        return new Point(point.multiply(scalar(secret)), null);
    }

    /**
     * Faster than {@link #times}, especially for small factors, but its timing leaks the factor.
     */
    public Point timesPublic(BigInteger factor) {
        return factor.equals(BigInteger.ONE)
                ? this
                : new Point(
                        EdwardsPoint.vartimeDoubleScalarMultiplyBasepoint(
                                scalar(factor), point, Scalar.ZERO),
                        null);
    }

    /** This point with a public factor, for {@link #sumOf}. */
    PointMultiples.Term term(BigInteger factor) {
        return new PointMultiples.Term(powers(), factor.mod(Scalars.ORDER));
    }

    static Point sumOf(PointMultiples.Term... terms) {
        return new Point(PointMultiples.sum(List.of(terms)), null);
    }

    /** Like {@link #times} and three times as fast, for a point that is multiplied often. */
    public Function<BigInteger, Point> multiples() {
        EdwardsBasepointTable table = new EdwardsBasepointTable(point);
        return factor -> new Point(table.multiply(scalar(factor)), null);
    }

    @Override
    public String toString() {
        if (text == null) {
            text = write(point);
        }
        return text;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Point that && toString().equals(that.toString());
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    private PointMultiples powers() {
        PointMultiples made = powers;
        if (made == null) {
            made = new PointMultiples(point);
            powers = made;
        }
        return made;
    }

    private static String write(EdwardsPoint point) {
        return HexFormat.of().formatHex(reversed(point.compress().toByteArray()));
    }

    private static Scalar scalar(BigInteger number) {
        return Scalar.fromBits(reversed(number.mod(Scalars.ORDER).toByteArray()));
    }

    static byte[] reversed(byte[] bytes) {
        byte[] reversed = new byte[32];
        for (int i = 0; i < bytes.length; i++) {
            reversed[i] = bytes[bytes.length - 1 - i];
        }
        return reversed;
    }
}
