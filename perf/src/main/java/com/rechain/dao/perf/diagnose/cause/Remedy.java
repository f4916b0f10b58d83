package com.rechain.dao.perf.diagnose.cause;

/** The kinds of remedies that a diagnosis recommends. */
public enum Remedy {
    ADD_INDEXES("Add Indexes"),
    OPTIMIZE_QUERIES("Optimize Queries"),
    CONNECTION_POOLING("Connection Pooling"),
    CODE_PROFILING("Code Profiling"),
    MEMORY_OPTIMIZATION("Memory Optimization"),
    ALGORITHM_IMPROVEMENT("Algorithm Improvement"),
    CACHE_INVALIDATION("Cache Invalidation"),
    CACHE_WARMING("Cache Warming"),
    CACHE_DISTRIBUTION("Cache Distribution"),
    HORIZONTAL_SCALING("Horizontal Scaling"),
    VERTICAL_SCALING("Vertical Scaling"),
    LOAD_BALANCING("Load Balancing");

    private final String title;

    Remedy(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    Recommendation to(String what) {
        return new Recommendation(this, what);
    }

    /** A concrete action, and the kind of remedy it belongs to. */
    public record Recommendation(Remedy remedy, String what) {}
}
