package com.rechain.dao.perf.fault;

import com.rechain.dao.perf.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A control group (version 1 or 2) that limits the CPU time of processes. */
public final class CpuQuota implements AutoCloseable {
    private static final Path ROOT = Path.of("/sys/fs/cgroup");
    private static final long PERIOD_MICROS = 100_000;

    private final Path group;
    private final Path parent;

    private CpuQuota(Path parent, Path group) {
        this.parent = parent;
        this.group = group;
    }

    /**
     * Creates a group whose processes share {@code cores} of a processor.
     *
     * @throws UsageException when this machine does not allow control groups
     */
    public static CpuQuota create(double cores) {
        boolean isVersion2 = Files.exists(ROOT.resolve("cgroup.controllers"));
        Path parent = isVersion2 ? ROOT : ROOT.resolve("cpu");
        Path group =
                parent.resolve(
                        "dao-perf-%d-%d"
                                .formatted(ProcessHandle.current().pid(), System.nanoTime()));
        long micros = Math.max(1_000, Math.round(cores * PERIOD_MICROS));
        try {
            Files.createDirectory(group);
            if (isVersion2) {
                Files.writeString(group.resolve("cpu.max"), micros + " " + PERIOD_MICROS);
            } else {
                Files.writeString(group.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
                Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(micros));
            }
        } catch (IOException e) {
            throw new UsageException(
                    "A CPU quota needs a control group, and %s could not be created (%s)."
                            .formatted(group, e.getClass().getSimpleName()));
        }
        return new CpuQuota(parent, group);
    }

    /** Moves a process with all its threads into the group. */
    public CpuQuota addProcess(long pid) throws IOException {
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid));
        return this;
    }

    /** Moves the processes back to the parent group and deletes this one. */
    @Override
    public void close() throws IOException {
        for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
            Files.writeString(parent.resolve("cgroup.procs"), pid);
        }
        Files.deleteIfExists(group);
    }
}
