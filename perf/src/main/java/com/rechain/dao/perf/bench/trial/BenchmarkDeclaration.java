package com.rechain.dao.perf.bench.trial;

import java.util.List;

/**
 * Describes a benchmark, for the command line and the result table.
 *
 * @param name the name on the command line
 * @param description what it measures, in a sentence
 * @param peer what it is compared with; empty without a peer
 * @param method how it is measured
 * @param targets its figures with their goals
 */
public record BenchmarkDeclaration(
        String name, String description, String peer, String method, List<FigureTarget> targets) {

    public BenchmarkDeclaration {
        targets = List.copyOf(targets);
    }

    public static BenchmarkDeclaration of(
            String name, String what, String peer, String how, FigureTarget... targets) {
        return new BenchmarkDeclaration(name, what, peer, how, List.of(targets));
    }
}
