package com.rechain.dao.platform.brand;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** An sRGB colour; each channel is between 0 and 255. */
public record Rgb(int red, int green, int blue) {
    public static final Rgb BLACK = new Rgb(0, 0, 0);
    public static final Rgb WHITE = new Rgb(255, 255, 255);

    /** The minimum contrast ratio for text (WCAG 2.2, 1.4.3). */
    public static final double READABLE = 4.5;

    private static final int MAX_CHANNEL = 255;
    private static final Pattern HEX = Pattern.compile("#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})");
    private static final Pattern PARTS =
            Pattern.compile(
                    "(?:rgb)?\\s*\\(?\\s*(\\d{1,3})[\\s,/]+(\\d{1,3})[\\s,/]+(\\d{1,3})\\s*\\)?");

    /** Reads a colour as style guides write it: {@code #0057a8} or {@code rgb(0, 87, 168)}. */
    public static Rgb of(String value) {
        String text = value.strip();
        Matcher hex = HEX.matcher(text);
        if (hex.matches()) {
            return ofHex(hex.group(1));
        }
        Matcher parts = PARTS.matcher(text);
        if (parts.matches()) {
            List<Integer> numbers =
                    IntStream.rangeClosed(1, 3)
                            .mapToObj(i -> Integer.valueOf(parts.group(i)))
                            .toList();
            if (numbers.stream().allMatch(number -> number <= MAX_CHANNEL)) {
                return new Rgb(numbers.get(0), numbers.get(1), numbers.get(2));
            }
        }
        throw new IllegalArgumentException(
                "\"%s\" is not a colour that we can read. Write it like #0057a8 or rgb(0, 87, 168)."
                        .formatted(text));
    }

    private static Rgb ofHex(String digits) {
        String all = digits.length() == 3 ? digits.replaceAll(".", "$0$0") : digits;
        int number = Integer.parseInt(all, 16);
        return new Rgb(number >> 16, number >> 8 & MAX_CHANNEL, number & MAX_CHANNEL);
    }

    /** The WCAG contrast ratio: from 1 for equal colours to 21 for black on white. */
    public double contrast(Rgb other) {
        double one = luminance() + 0.05;
        double two = other.luminance() + 0.05;
        return Math.max(one, two) / Math.min(one, two);
    }

    /** Whether text in one of these colours can be read on the other. */
    public boolean isReadableOn(Rgb other) {
        return contrast(other) >= READABLE;
    }

    /** The channels in linear RGB, between 0 and 1. */
    double[] linearRgb() {
        return IntStream.of(red, green, blue)
                .mapToDouble(part -> (double) part / MAX_CHANNEL)
                .map(part -> part <= 0.04045 ? part / 12.92 : Math.pow((part + 0.055) / 1.055, 2.4))
                .toArray();
    }

    /** The brightness as WCAG 2.2 defines it. */
    private double luminance() {
        double[] light = linearRgb();
        return 0.2126 * light[0] + 0.7152 * light[1] + 0.0722 * light[2];
    }

    /** The colour for style sheets, such as {@code #0057a8}. */
    @Override
    public String toString() {
        return "#%02x%02x%02x".formatted(red, green, blue);
    }
}
