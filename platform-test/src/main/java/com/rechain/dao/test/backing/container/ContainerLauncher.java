package com.rechain.dao.test.backing.container;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.container.ContainerBacking;
import com.rechain.dao.devstack.container.ContainerLifetime;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.launch.Folders;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.test.backing.embedded.EmbeddedLauncher;
import com.rechain.dao.test.folder.RunFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Starts the backing services in containers, or attaches to those that are running already. */
public final class ContainerLauncher {
    /** A system property that names the state folder of servers shared by successive JVMs. */
    private static final String SHARED = "dao.backing.shared";

    private ContainerLauncher() {}

    public static BackingServices start(Consumer<String> descriptionSink) {
        String shared = System.getProperty(SHARED);
        String description = shared == null ? startOwn() : startOrReset(Path.of(shared));
        BackingServices backing = attach(description);
        EmbeddedLauncher.delayReplica(backing);
        descriptionSink.accept(description);
        return backing;
    }

    public static BackingServices attach(String description) {
        String[] parts = description.split("\\|", 2);
        ContainerLifetime lifetime =
                System.getProperty(SHARED) == null
                        ? ContainerLifetime.TEMPORARY
                        : ContainerLifetime.SHARED;
        return new ContainerBacking(
                Path.of(parts[1]), EmbeddedLauncher.ports(parts[0]), lifetime, TestServer::new);
    }

    private static String startOwn() {
        Path state = RunFolder.create().resolve("docker");
        // An earlier run may have had the same pid.
        Folders.delete(state);
        return startNew(state);
    }

    private static String startOrReset(Path state) {
        Path running = state.resolve("running");
        try {
            if (Files.exists(running)) {
                BackingServices backing = attach(Files.readString(running));
                backing.start(Progress.SILENT);
                Progress.FOR_TESTS.timed("shared-servers", () -> ServerReset.deleteData(backing));
            } else {
                Files.writeString(running, startNew(state));
            }
            return Files.readString(running);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String startNew(Path state) {
        String description = EmbeddedLauncher.describe(state, BackingPorts.free());
        attach(description).start(Progress.FOR_TESTS);
        return description;
    }
}
