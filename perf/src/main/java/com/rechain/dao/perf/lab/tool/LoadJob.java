package com.rechain.dao.perf.lab.tool;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.perf.lab.community.VisitData;
import com.rechain.dao.perf.lab.community.Voter;
import com.rechain.dao.perf.scenario.LoadCase;
import com.rechain.dao.perf.scenario.Phase;
import com.rechain.dao.perf.scenario.ReadMix;
import com.rechain.dao.perf.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The job file: all input for a load tool's script, as JSON.
 *
 * @param prefix prefix of every name and key of this run
 * @param callers maximum number of requests in flight
 * @param pictures paths of the pictures to upload; empty in other scenarios
 * @param visit null unless the scenario is visits
 */
public record LoadJob(
        String gateway,
        String prefix,
        String type,
        String scenario,
        String scale,
        List<Phase> phases,
        int callers,
        ReadMix reading,
        UUID space,
        String password,
        List<Voter> voters,
        List<UUID> proposals,
        List<String> pictures,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable VisitData visit,
        @JsonIgnore Path folder) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MIN_CALLERS = 20;
    private static final int MAX_CALLERS = 2_000;
    private static final int MAX_UPLOAD_SECONDS = 5;

    /**
     * The requests in flight that a test needs at its peak rate, assuming that a request takes at
     * most one second, and an upload five.
     */
    public static int callers(LoadCase loadCase) {
        int seconds = loadCase.scenario() == Scenario.UPLOAD ? MAX_UPLOAD_SECONDS : 1;
        return Math.clamp((long) loadCase.peakRate() * seconds, MIN_CALLERS, MAX_CALLERS);
    }

    /** The log to which the tool writes one line for each request. */
    public Path log() {
        return folder.resolve("requests.tsv");
    }

    @JsonIgnore
    public Path file() {
        return folder.resolve("job.json");
    }

    /** Writes the file. Only its owner can read it, because it contains tokens. */
    public void write() throws IOException {
        Files.createDirectories(folder);
        Files.deleteIfExists(file());
        Files.createFile(
                file(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file(), JSON.writeValueAsString(this));
        Files.deleteIfExists(log());
        Files.createFile(log());
    }
}
