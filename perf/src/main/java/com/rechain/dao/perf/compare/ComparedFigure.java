package com.rechain.dao.perf.compare;

/** A metric by which runs are compared, such as throughput or p99. */
public record ComparedFigure(String title, String unit, boolean moreIsBetter)
        implements Comparable<ComparedFigure> {
    public static final ComparedFigure THROUGHPUT = new ComparedFigure("throughput", "/s", true);
    public static final ComparedFigure P50 = new ComparedFigure("p50", "ms", false);
    public static final ComparedFigure P99 = new ComparedFigure("p99", "ms", false);
    public static final ComparedFigure CPU = new ComparedFigure("CPU per request", "us", false);

    @Override
    public int compareTo(ComparedFigure other) {
        return title.compareTo(other.title);
    }
}
