package com.rechain.dao.media.processing.format.structure;

import java.nio.ByteBuffer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The gamma and the chromaticities with which a PNG describes its colours instead of a profile.
 *
 * @param exponent the gamma: the power that turns a value from 0 to 1 into linear light
 * @param points x and y of white, red, green and blue in the CIE 1931 diagram
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record PngChromaticities(double exponent, double[] points) {
    private static final double[] SRGB = {0.3127, 0.329, 0.64, 0.33, 0.3, 0.6, 0.15, 0.06};
    private static final double SRGB_EXPONENT = 2.2;

    /** Smaller differences can't be seen, and come from rounding. */
    private static final double SAME_POINT = 0.005;

    private static final double SAME_EXPONENT = 0.1;

    /** The D50 white point, which all ICC profiles use. */
    private static final double[] D50 = {0.9642, 1, 0.8249};

    /** The Bradford matrices, from XYZ to cone responses and back. */
    private static final double[][] TO_CONES = {
        {0.8951, 0.2664, -0.1614}, {-0.7502, 1.7135, 0.0367}, {0.0389, -0.0685, 1.0296}
    };

    private static final double[][] FROM_CONES = {
        {0.9869929, -0.1470543, 0.1599627},
        {0.4323053, 0.5183603, 0.0492912},
        {-0.0085287, 0.0400428, 0.9684867}
    };

    private static final int HEADER_LENGTH = 128;
    private static final int CURVE_LENGTH = 16;
    private static final int POINT_LENGTH = 20;
    private static final String[] TAGS = {"rTRC", "gTRC", "bTRC", "wtpt", "rXYZ", "gXYZ", "bXYZ"};

    /** Uses the primaries and the white point of sRGB. */
    PngChromaticities(double exponent) {
        this(exponent, SRGB);
    }

    boolean areSrgb() {
        return Math.abs(exponent - SRGB_EXPONENT) < SAME_EXPONENT
                && IntStream.range(0, SRGB.length)
                        .allMatch(i -> Math.abs(points[i] - SRGB[i]) < SAME_POINT);
    }

    /** Whether the values are valid: white must be a mixture of the three primaries. */
    boolean areValid() {
        return DoubleStream.of(shares()).allMatch(share -> share > 0 && share < 1);
    }

    /** A colour profile (ICC, version 2). */
    byte[] profile() {
        int tags = HEADER_LENGTH + 4 + TAGS.length * 12;
        int length = tags + CURVE_LENGTH + 4 * POINT_LENGTH;
        ByteBuffer profile = ByteBuffer.allocate(length);
        profile.putInt(length).putInt(0).putInt(0x02400000);
        put(profile, "mntrRGB XYZ ");
        put(profile.position(36), "acsp");
        putPoint(profile.position(68), D50);
        profile.position(HEADER_LENGTH).putInt(TAGS.length);
        for (int i = 0; i < TAGS.length; i++) {
            put(profile, TAGS[i]);
            boolean isCurve = i < 3;
            profile.putInt(isCurve ? tags : tags + CURVE_LENGTH + (i - 3) * POINT_LENGTH);
            profile.putInt(isCurve ? CURVE_LENGTH - 2 : POINT_LENGTH);
        }
        put(profile, "curv");
        profile.putInt(0)
                .putInt(1)
                .putShort((short) Math.round(exponent * 256))
                .putShort((short) 0);
        for (double[] point : colours()) {
            put(profile, "XYZ ");
            putPoint(profile.putInt(0), point);
        }
        return profile.array();
    }

    /** White, red, green and blue as XYZ, adapted to D50. */
    private double[][] colours() {
        double[] shares = shares();
        return new double[][] {
            D50, adaptToD50(1, shares[0]), adaptToD50(2, shares[1]), adaptToD50(3, shares[2])
        };
    }

    /** The shares of red, green and blue in the luminance of white. */
    private double[] shares() {
        double[] white = xyz(0);
        double[] red = xyz(1);
        double[] green = xyz(2);
        double[] blue = xyz(3);
        double all = determinant(red, green, blue);
        return new double[] {
            determinant(white, green, blue) / all,
            determinant(red, white, blue) / all,
            determinant(red, green, white) / all
        };
    }

    private double[] adaptToD50(int point, double share) {
        double[] cones = times(TO_CONES, xyz(point));
        double[] from = times(TO_CONES, xyz(0));
        double[] to = times(TO_CONES, D50);
        for (int i = 0; i < 3; i++) {
            cones[i] *= share * to[i] / from[i];
        }
        return times(FROM_CONES, cones);
    }

    private double[] xyz(int point) {
        double x = points[2 * point];
        double y = points[2 * point + 1];
        return new double[] {x / y, 1, (1 - x - y) / y};
    }

    private static double[] times(double[][] matrix, double[] vector) {
        return Stream.of(matrix).mapToDouble(row -> dot(row, vector)).toArray();
    }

    private static double dot(double[] a, double[] b) {
        return a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
    }

    private static double determinant(double[] a, double[] b, double[] c) {
        double[] across = {
            b[1] * c[2] - b[2] * c[1], b[2] * c[0] - b[0] * c[2], b[0] * c[1] - b[1] * c[0]
        };
        return dot(a, across);
    }

    private static void put(ByteBuffer profile, String text) {
        text.chars().forEach(character -> profile.put((byte) character));
    }

    private static void putPoint(ByteBuffer profile, double[] point) {
        for (double value : point) {
            profile.putInt((int) Math.round(value * 65_536));
        }
    }
}
