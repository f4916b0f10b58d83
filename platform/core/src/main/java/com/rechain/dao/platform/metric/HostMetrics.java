package com.rechain.dao.platform.metric;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Reports memory, disk and network use of this process, its container and its machine, as the
 * kernel counts them. The files are read when the metrics are collected. A meter is left out if the
 * system has no data for it.
 */
public final class HostMetrics implements MeterBinder {
    private static final double KIBI = 1024;
    private static final int BUSY_MILLIS_COLUMN = 12;
    private static final int RECEIVED_BYTES_COLUMN = 1;
    private static final int SENT_BYTES_COLUMN = 9;

    private final ProcFile status;
    private final ProcFile io;
    private final ProcFile disks;
    private final ProcFile interfaces;
    private final Path blocks;
    private final long linkBitsPerSecond;

    /**
     * @param root the folder that contains {@code proc} and {@code sys}; normally {@code /}
     * @param linkMegabits the speed of the network connection; the kernel does not know it for
     *     virtual interfaces
     */
    public HostMetrics(Path root, long linkMegabits) {
        status = new ProcFile(root.resolve("proc/self/status"));
        io = new ProcFile(root.resolve("proc/self/io"));
        disks = new ProcFile(root.resolve("proc/diskstats"));
        interfaces = new ProcFile(root.resolve("proc/net/dev"));
        blocks = root.resolve("sys/block");
        linkBitsPerSecond = linkMegabits * 1_000_000;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        registerMemory(registry);
        if (io.isReadable()) {
            registerDisk(registry);
        }
        if (interfaces.isReadable()) {
            registerNetwork(registry);
        }
        physicalDisks().forEach(device -> registerBusyTime(registry, device));
    }

    private void registerMemory(MeterRegistry registry) {
        if (status.isReadable()) {
            Gauge.builder(
                            "process.resident.memory",
                            status,
                            procFile -> procFile.value("VmRSS") * KIBI)
                    .baseUnit(BaseUnits.BYTES)
                    .description("Memory of the process that is in RAM")
                    .register(registry);
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            Gauge.builder("dao.memory.limit", system, OperatingSystemMXBean::getTotalMemorySize)
                    .baseUnit(BaseUnits.BYTES)
                    .description("Memory limit of the container, or the memory of the machine")
                    .register(registry);
        }
    }

    private void registerDisk(MeterRegistry registry) {
        registerByteCounter(
                registry, "dao.process.disk.read", io, procFile -> procFile.value("read_bytes"));
        registerByteCounter(
                registry,
                "dao.process.disk.written",
                io,
                procFile -> procFile.value("write_bytes"));
    }

    private void registerNetwork(MeterRegistry registry) {
        registerByteCounter(
                registry,
                "dao.network.received",
                interfaces,
                procFile -> total(procFile, RECEIVED_BYTES_COLUMN));
        registerByteCounter(
                registry,
                "dao.network.sent",
                interfaces,
                procFile -> total(procFile, SENT_BYTES_COLUMN));
        Gauge.builder("dao.network.link", () -> linkBitsPerSecond / 8.0)
                .baseUnit("bytes_per_second")
                .description("Configured capacity of the network connection in each direction")
                .register(registry);
    }

    private static void registerByteCounter(
            MeterRegistry registry, String name, ProcFile file, ToDoubleFunction<ProcFile> value) {
        FunctionCounter.builder(name, file, value).baseUnit(BaseUnits.BYTES).register(registry);
    }

    private void registerBusyTime(MeterRegistry registry, String device) {
        FunctionCounter.builder("dao.disk.busy", disks, procFile -> busySeconds(procFile, device))
                .baseUnit("seconds")
                .description("Time during which the device was busy")
                .tag("device", device)
                .register(registry);
    }

    /** Names of the physical disks, without partitions, loop devices and RAM disks. */
    private Set<String> physicalDisks() {
        return disks.rows().stream()
                .filter(row -> row.length > BUSY_MILLIS_COLUMN)
                .map(row -> row[2])
                .filter(device -> Files.exists(blocks.resolve(device).resolve("device")))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static double busySeconds(ProcFile disks, String device) {
        return disks.rows().stream()
                .filter(row -> row.length > BUSY_MILLIS_COLUMN && row[2].equals(device))
                .mapToDouble(row -> Double.parseDouble(row[BUSY_MILLIS_COLUMN]) / 1e3)
                .sum();
    }

    private static double total(ProcFile interfaces, int column) {
        return interfaces.rows().stream()
                .skip(2)
                .filter(row -> row.length > column && !row[0].equals("lo"))
                .mapToDouble(row -> Double.parseDouble(row[column]))
                .sum();
    }
}
