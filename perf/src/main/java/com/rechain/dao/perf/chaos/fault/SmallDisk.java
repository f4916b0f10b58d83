package com.rechain.dao.perf.chaos.fault;

import com.rechain.dao.devstack.backing.BackingServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Keeps the primary's data on a small disk in memory, which can be filled. Needs root on Linux. */
final class SmallDisk implements AutoCloseable {
    private final BackingServer primary;
    private final Path data;
    private final Path aside;
    private final Thread atExit;

    private SmallDisk(Testbed testbed) {
        primary = testbed.primary().server();
        data = dataOf(testbed);
        aside = data.resolveSibling("data-aside");
        atExit = new Thread(() -> run("umount", "--lazy", data));
    }

    static SmallDisk mount(Testbed testbed) throws IOException {
        SmallDisk disk = new SmallDisk(testbed);
        disk.primary.stop();
        Files.move(disk.data, disk.aside);
        run("mount", "-t", "tmpfs", "-o", "size=768m", "tmpfs", Files.createDirectory(disk.data));
        Runtime.getRuntime().addShutdownHook(disk.atExit);
        run("cp", "-a", disk.aside + "/.", disk.data);
        run("rm", "-r", disk.aside);
        disk.primary.start();
        disk.primary.awaitReady();
        return disk;
    }

    static void fill(Testbed testbed, Duration length) throws IOException, InterruptedException {
        Path filler = dataOf(testbed).resolve("filler");
        try (OutputStream out = Files.newOutputStream(filler)) {
            byte[] zeros = new byte[1 << 20];
            while (true) {
                out.write(zeros);
            }
        } catch (IOException e) {
            if (Files.getFileStore(filler).getUsableSpace() > 0) {
                throw e;
            }
        }
        Thread.sleep(length);
        Files.delete(filler);
        // MariaDB goes on waiting for space that is there, so the runbook says to restart it.
        testbed.primary().server().kill();
        testbed.primary().server().start();
        testbed.primary().server().awaitReady();
    }

    @Override
    public void close() throws IOException {
        primary.stop();
        run("cp", "-a", data, aside);
        run("umount", data);
        Runtime.getRuntime().removeShutdownHook(atExit);
        Files.delete(data);
        Files.move(aside, data);
        primary.start();
        primary.awaitReady();
    }

    private static Path dataOf(Testbed testbed) {
        return testbed.platform().folder(testbed.primary().server().name()).resolve("data");
    }

    private static void run(Object... words) {
        List<String> command = List.of(words).stream().map(Object::toString).toList();
        try {
            if (new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue() != 0) {
                throw new IllegalStateException("Failed to run " + String.join(" ", command));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
