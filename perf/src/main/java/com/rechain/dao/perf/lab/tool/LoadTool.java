package com.rechain.dao.perf.lab.tool;

import com.rechain.dao.perf.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A program that generates load as described by a {@link LoadJob}. */
public interface LoadTool {
    String name();

    /** A sentence on why the tool is unusable and how to install it; empty if it is ready. */
    Optional<String> missing();

    default boolean runs(Scenario scenario) {
        return scenario != Scenario.VISITS;
    }

    List<String> command(LoadJob job) throws IOException;

    Map<String, String> environment(LoadJob job);

    /**
     * The number of requests that were due but not sent.
     *
     * @param output file with the tool's output
     */
    long dropped(LoadJob job, Path output) throws IOException;
}
