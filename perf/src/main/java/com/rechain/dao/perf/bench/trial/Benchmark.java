package com.rechain.dao.perf.bench.trial;

/** A benchmark of {@code ./dao bench}. The command line and the results call it a row. */
public interface Benchmark {
    BenchmarkDeclaration declaration();

    /**
     * Measures in all rounds of the trial and adds the figures to it.
     *
     * @throws com.rechain.dao.perf.peer.MissingToolException when a required program is not
     *     installed
     * @throws Exception when the measurement fails
     */
    void measure(BenchmarkRun trial) throws Exception;
}
