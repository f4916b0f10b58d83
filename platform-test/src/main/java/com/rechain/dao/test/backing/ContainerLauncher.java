package com.rechain.dao.test.backing;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.container.ContainerBacking;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.launch.Folders;
import com.rechain.dao.devstack.launch.Progress;
import com.rechain.dao.test.backing.embedded.EmbeddedLauncher;
import com.rechain.dao.test.folder.RunFolder;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Starts the backing services in containers, or attaches to those that another class loader of this
 * JVM has started.
 */
final class ContainerLauncher {
    private ContainerLauncher() {}

    static BackingServices start(Consumer<String> described) {
        Path state = RunFolder.create().resolve("docker");
        // An earlier run may have had the same pid.
        Folders.delete(state);
        BackingPorts ports = BackingPorts.free();
        BackingServices backing = ContainerBacking.temporary(state, ports);
        backing.start(Progress.FOR_TESTS);
        described.accept(EmbeddedLauncher.describe(state, ports));
        return backing;
    }

    static BackingServices attach(String description) {
        String[] parts = description.split("\\|", 2);
        return ContainerBacking.temporary(Path.of(parts[1]), EmbeddedLauncher.ports(parts[0]));
    }
}
