package com.rechain.dao.perf.lab.page;

import com.rechain.dao.perf.lab.result.Point;
import com.rechain.dao.perf.lab.result.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the coordinates of a time series chart for the SVG in {@code page.html}, whose sizes
 * must match the constants here. All charts of a page share the time axis. The earlier run's lines
 * are dashed.
 */
final class Chart {
    private static final int WIDTH = 420;
    private static final int HEIGHT = 170;
    private static final int LEFT = 44;
    private static final int RIGHT = 14;
    private static final int TOP = 10;
    private static final int BOTTOM = 22;
    private static final int COLOURS = 8;
    private static final int[] STEPS = {1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600};

    private final String title;
    private final double seconds;
    private final int marked;
    private final List<Line> lines = new ArrayList<>();
    private double minTop;

    record Line(Series series, int colour, boolean dashed) {}

    /** A value on an axis, and its coordinate. */
    record Tick(double value, double at) {}

    /**
     * @param seconds end of the time axis
     * @param marked second to mark; negative for none
     */
    Chart(String title, double seconds, int marked) {
        this.title = title;
        this.seconds = Math.max(1, seconds);
        this.marked = marked;
    }

    /** Adds lines. Lines at the same position in the list have the same colour in both runs. */
    Chart with(List<Series> all, boolean dashed) {
        for (int i = 0; i < all.size(); i++) {
            if (!all.get(i).isEmpty()) {
                lines.add(new Line(all.get(i).within(-2, seconds), i % COLOURS, dashed));
            }
        }
        return this;
    }

    /** Makes the scale reach at least {@code value}. */
    Chart upTo(double value) {
        minTop = value;
        return this;
    }

    boolean isEmpty() {
        return lines.stream().allMatch(line -> line.series().isEmpty());
    }

    public String title() {
        return title;
    }

    public List<Line> lines() {
        return lines;
    }

    public List<Tick> levels() {
        double top = top();
        return IntStream.rangeClosed(0, 4)
                .mapToObj(i -> new Tick(top * i / 4, y(top * i / 4, top)))
                .toList();
    }

    /** The ticks of the time axis, without one at the very end, whose label would be cut off. */
    public List<Tick> times() {
        return IntStream.iterate(0, second -> second <= 0.96 * seconds, second -> second + step())
                .mapToObj(second -> new Tick(second, x(second)))
                .toList();
    }

    public @Nullable Tick mark() {
        return marked >= 0 && marked <= seconds ? new Tick(marked, x(marked)) : null;
    }

    public String path(Series series) {
        double top = top();
        StringBuilder path = new StringBuilder();
        for (Point point : series.points()) {
            path.append(path.isEmpty() ? 'M' : 'L')
                    .append(PageTemplate.fixed(x(Math.clamp(point.second(), 0, seconds))))
                    .append(' ')
                    .append(PageTemplate.fixed(y(point.value(), top)));
        }
        return path.toString();
    }

    private double top() {
        double highest =
                Math.max(
                        minTop,
                        lines.stream().mapToDouble(line -> line.series().max()).max().orElse(1));
        if (highest <= 0) {
            return 1;
        }
        double magnitude = Math.pow(10, Math.floor(Math.log10(highest)));
        for (double nice : new double[] {1, 2, 4, 5, 8, 10}) {
            if (highest <= nice * magnitude) {
                return nice * magnitude;
            }
        }
        return highest;
    }

    private int step() {
        return IntStream.of(STEPS)
                .filter(step -> seconds / step <= 7)
                .findFirst()
                .orElse((int) seconds / 6);
    }

    private double x(double second) {
        return LEFT + (WIDTH - LEFT - RIGHT) * second / seconds;
    }

    private static double y(double value, double top) {
        return HEIGHT - BOTTOM - (HEIGHT - TOP - BOTTOM) * Math.clamp(value / top, 0, 1);
    }
}
