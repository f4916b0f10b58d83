package com.rechain.dao.platform.brand;

import java.util.Arrays;
import java.util.function.Predicate;

/**
 * A colour in the perceptual colour space OKLCH. Unlike in RGB, changing its lightness keeps its
 * hue.
 *
 * @param lightness from 0, black, to 1, white
 * @param chroma how colourful it is, from 0, grey, to about 0.37
 * @param hue an angle in radians
 */
public record Oklch(double lightness, double chroma, double hue) {
    private static final double STEP = 0.005;
    private static final double CHROMA_STEP_FACTOR = 0.98;
    private static final double EPSILON = 0.001;

    public static Oklch of(Rgb color) {
        double[] light = color.linearRgb();
        double l = Math.cbrt(mix(light, 0.4122214708, 0.5363325363, 0.0514459929));
        double m = Math.cbrt(mix(light, 0.2119034982, 0.6806995451, 0.1073969566));
        double s = Math.cbrt(mix(light, 0.0883024619, 0.2817188376, 0.6299787005));
        double[] cones = {l, m, s};
        double a = mix(cones, 1.9779984951, -2.4285922050, 0.4505937099);
        double b = mix(cones, 0.0259040371, 0.7827717662, -0.8086757660);
        return new Oklch(
                mix(cones, 0.2104542553, 0.7936177850, -0.0040720468),
                Math.hypot(a, b),
                Math.atan2(b, a));
    }

    public Oklch withLightness(double other) {
        return new Oklch(Math.clamp(other, 0, 1), chroma, hue);
    }

    /** The same colour, with its chroma capped at the given value. */
    public Oklch withChromaUpTo(double max) {
        return new Oklch(lightness, Math.min(chroma, max), hue);
    }

    /**
     * Lightens or darkens this colour in steps, and returns the first one that {@code fits}. Falls
     * back to white or black.
     */
    public Rgb search(boolean towardsWhite, Predicate<Rgb> fits) {
        double step = towardsWhite ? STEP : -STEP;
        for (double next = lightness; next >= 0 && next <= 1; next += step) {
            Rgb color = withLightness(next).rgb();
            if (fits.test(color)) {
                return color;
            }
        }
        return towardsWhite ? Rgb.WHITE : Rgb.BLACK;
    }

    /** Converts to sRGB. A colour outside of its gamut loses chroma until it fits. */
    public Rgb rgb() {
        Oklch shown = this;
        while (shown.chroma > EPSILON && !shown.isInGamut()) {
            shown = new Oklch(lightness, shown.chroma * CHROMA_STEP_FACTOR, hue);
        }
        int[] parts =
                Arrays.stream(shown.linearRgb())
                        .map(part -> Math.clamp(part, 0, 1))
                        .map(part ->
                                part <= 0.0031308
                                        ? part * 12.92
                                        : 1.055 * Math.pow(part, 1 / 2.4) - 0.055)
                        .mapToInt(part -> (int) Math.round(part * 255))
                        .toArray();
        return new Rgb(parts[0], parts[1], parts[2]);
    }

    private boolean isInGamut() {
        return Arrays.stream(linearRgb()).allMatch(part -> part > -EPSILON && part < 1 + EPSILON);
    }

    private double[] linearRgb() {
        double[] lab = {lightness, chroma * Math.cos(hue), chroma * Math.sin(hue)};
        double l = Math.pow(mix(lab, 1, 0.3963377774, 0.2158037573), 3);
        double m = Math.pow(mix(lab, 1, -0.1055613458, -0.0638541728), 3);
        double s = Math.pow(mix(lab, 1, -0.0894841775, -1.2914855480), 3);
        double[] cones = {l, m, s};
        return new double[] {
            mix(cones, 4.0767416621, -3.3077115913, 0.2309699292),
            mix(cones, -1.2684380046, 2.6097574011, -0.3413193965),
            mix(cones, -0.0041960863, -0.7034186147, 1.7076147010)
        };
    }

    private static double mix(double[] parts, double first, double second, double third) {
        return parts[0] * first + parts[1] * second + parts[2] * third;
    }
}
