package com.rechain.dao.perf.fault;

import com.rechain.dao.devstack.backing.BackingServer;
import com.rechain.dao.perf.cli.Programs;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the primary's data on a small disk in memory, which can be filled. Needs root on Linux. */
public final class SmallDisk implements AutoCloseable {
    private final BackingServer primary;
    private final Path data;
    private final Path aside;
    private final Thread atExit;

    private SmallDisk(BackingServer primary, Path data) {
        this.primary = primary;
        this.data = data;
        aside = data.resolveSibling("data-aside");
        atExit = new Thread(this::detach);
    }

    public static SmallDisk mount(BackingServer primary, Path data) throws IOException {
        SmallDisk disk = new SmallDisk(primary, data);
        primary.stop();
        Files.move(data, disk.aside);
        Programs.run(
                "mount", "-t", "tmpfs", "-o", "size=768m", "tmpfs", Files.createDirectory(data));
        Runtime.getRuntime().addShutdownHook(disk.atExit);
        Programs.run("cp", "-a", disk.aside + "/.", data);
        Programs.run("rm", "-r", disk.aside);
        primary.start();
        primary.awaitReady();
        return disk;
    }

    /** Fills the disk that is mounted at {@code data}. */
    public static AutoCloseable fill(BackingServer primary, Path data) throws IOException {
        Path filler = data.resolve("filler");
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
        return () -> {
            Files.delete(filler);
            // MariaDB keeps waiting even after space is freed, so restart it, as in the runbook.
            ServerFaults.kill(primary).close();
        };
    }

    @Override
    public void close() throws IOException {
        primary.stop();
        Programs.run("cp", "-a", data, aside);
        Programs.run("umount", data);
        Runtime.getRuntime().removeShutdownHook(atExit);
        Files.delete(data);
        Files.move(aside, data);
        primary.start();
        primary.awaitReady();
    }

    private void detach() {
        try {
            Programs.run("umount", "--lazy", data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
