package com.rechain.dao.perf.peer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Limits processes to a share of a core each, with cgroups, as a pod's CPU limit does. */
public final class CpuShares implements AutoCloseable {
    private static final int PERIOD_MICROS = 100_000;
    private static final String PROCESSES = "cgroup.procs";

    private final Path root;
    private final boolean isVersion1;
    private final List<Path> groups = new ArrayList<>();

    private CpuShares(Path root, boolean isVersion1) {
        this.root = root;
        this.isVersion1 = isVersion1;
    }

    /**
     * @throws MissingToolException if this user may not create cgroups
     */
    public static CpuShares require() throws MissingToolException {
        Path mount = Path.of("/sys/fs/cgroup");
        boolean isVersion1 = Files.exists(mount.resolve("cpu/cpu.cfs_quota_us"));
        Path root = isVersion1 ? mount.resolve("cpu") : mount;
        if (!Files.isWritable(root.resolve(PROCESSES))) {
            throw new MissingToolException("no cgroup can be created (run it as root, on Linux)");
        }
        return new CpuShares(root, isVersion1);
    }

    /** Moves a process into a cgroup of its own. */
    public void limit(long pid, double cores) throws IOException {
        Path group = Files.createDirectory(root.resolve("dao-bench-" + pid));
        groups.add(group);
        long quota = Math.round(cores * PERIOD_MICROS);
        if (isVersion1) {
            Files.writeString(group.resolve("cpu.cfs_period_us"), Integer.toString(PERIOD_MICROS));
            Files.writeString(group.resolve("cpu.cfs_quota_us"), Long.toString(quota));
        } else {
            Files.writeString(group.resolve("cpu.max"), quota + " " + PERIOD_MICROS);
        }
        Files.writeString(group.resolve(PROCESSES), Long.toString(pid));
    }

    /** Moves the processes back to the root cgroup, and removes their cgroups. */
    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            for (String pid : Files.readAllLines(group.resolve(PROCESSES))) {
                Files.writeString(root.resolve(PROCESSES), pid);
            }
            Files.delete(group);
        }
        groups.clear();
    }
}
