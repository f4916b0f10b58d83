package com.rechain.dao.tally.log;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a log as C2SP tlog-tiles publishes it: up to 256 entries, or up to 256 hashes of one
 * height of its tree.
 *
 * @param level 0 for hashes of leaves, 1 for roots of 256 leaves, and so on; or {@link #ENTRIES}
 * @param width the number of entries or hashes
 */
public record Tile(int level, long index, int width) {
    /** The level of the entries themselves. */
    public static final int ENTRIES = -1;

    /** The heights of the tree that one level spans. */
    public static final int HEIGHT = 8;

    public static final int FULL = 1 << HEIGHT;

    private static final Pattern PATH =
            Pattern.compile("(entries|[0-7])/((?:x[0-9]{3}/){0,4}[0-9]{3})(?:[.]p/([0-9]{1,3}))?");

    /** The tile of a level in a log with {@code size} entries. */
    public static Tile of(int level, long index, long size) {
        long count = size >> (HEIGHT * Math.max(level, 0));
        return new Tile(level, index, (int) Math.min(FULL, count - index * FULL));
    }

    /** Parses the part of a URL after {@code tile/}. Only the canonical path is accepted. */
    public static Optional<Tile> parse(String path) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Tile tile =
                new Tile(
                        parts.group(1).equals("entries")
                                ? ENTRIES
                                : Integer.parseInt(parts.group(1)),
                        Long.parseLong(parts.group(2).replaceAll("[x/]", "")),
                        parts.group(3) == null ? FULL : Integer.parseInt(parts.group(3)));
        return Optional.of(tile)
                .filter(_ -> tile.width > 0 && tile.width <= FULL && tile.path().equals(path));
    }

    /** The tile's path below {@code tile/}, such as {@code 0/x001/x234/067.p/8}. */
    public String path() {
        StringBuilder number = new StringBuilder(digits(index));
        for (long rest = index / 1000; rest > 0; rest /= 1000) {
            number.insert(0, "x" + digits(rest) + "/");
        }
        return (level == ENTRIES ? "entries" : Integer.toString(level))
                + "/"
                + number
                + (isFull() ? "" : ".p/" + width);
    }

    public boolean isFull() {
        return width == FULL;
    }

    /** The number of its first entry or hash within its level. */
    public long first() {
        return index * FULL;
    }

    private static String digits(long number) {
        return Long.toString(1000 + number % 1000).substring(1);
    }
}
