package com.rechain.dao.devstack.workspace;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.devstack.binaries.Binaries;
import com.rechain.dao.devstack.container.ContainerBacking;
import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.container.Docker;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.embedded.EmbeddedBacking;
import com.rechain.dao.devstack.launch.LaunchException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Chooses how database, Redis and Kafka run on this machine. */
public enum BackingMode {
    /** As child processes, with MariaDB. */
    EMBEDDED,
    /** In Docker, with MySQL. */
    CONTAINERS;

    private static final String START_DOCKER =
            "Docker does not answer (docker info shows why). Install or start it.";

    /** The embedded servers if they can run, and otherwise containers. */
    public static BackingMode ofThisMachine(Workspace workspace) {
        return ofThisMachine(workspace, Docker::answers);
    }

    /**
     * The mode for {@code ./dao up}. Existing data decides, because neither mode can read the
     * other's files.
     */
    public static BackingMode of(Workspace workspace, boolean wantsContainers) {
        return of(workspace, wantsContainers, Docker::answers);
    }

    static BackingMode of(Workspace workspace, boolean wantsContainers, BooleanSupplier docker) {
        if (Files.isDirectory(workspace.state().resolve("mariadb-primary"))) {
            requireEmbedded(workspace, wantsContainers);
            return EMBEDDED;
        }
        if (!wantsContainers && !Containers.existFor(workspace.state())) {
            return ofThisMachine(workspace, docker);
        }
        if (!docker.getAsBoolean()) {
            throw new LaunchException("The servers run in containers, but " + START_DOCKER);
        }
        return CONTAINERS;
    }

    /** The servers of {@code ./dao up}. */
    public BackingServices servers(Workspace workspace) {
        return this == CONTAINERS
                ? ContainerBacking.persistent(workspace.state(), BackingPorts.FIXED)
                : embedded(workspace, workspace.state(), BackingPorts.FIXED);
    }

    /** Servers on free ports that leave no data outside the folder {@code state}. */
    public BackingServices temporaryServers(Workspace workspace, Path state) {
        return this == CONTAINERS
                ? ContainerBacking.temporary(state, BackingPorts.free())
                : embedded(workspace, state, BackingPorts.free());
    }

    private static BackingServices embedded(Workspace workspace, Path state, BackingPorts ports) {
        return new EmbeddedBacking(state, ports, new Binaries(workspace.binaries()));
    }

    private static BackingMode ofThisMachine(Workspace workspace, BooleanSupplier docker) {
        Optional<String> obstacle = new Binaries(workspace.binaries()).unsupportedReason();
        if (obstacle.isPresent() && !docker.getAsBoolean()) {
            throw new LaunchException(
                    obstacle.get() + " Containers can replace them, but " + START_DOCKER);
        }
        return obstacle.isEmpty() ? EMBEDDED : CONTAINERS;
    }

    private static void requireEmbedded(Workspace workspace, boolean wantsContainers) {
        Optional<String> obstacle = new Binaries(workspace.binaries()).unsupportedReason();
        if (wantsContainers || obstacle.isPresent()) {
            throw new LaunchException(
                    obstacle.map(sentence -> sentence + " ").orElse("")
                            + ".dao holds data of the embedded servers, and MySQL in a container cannot read those of MariaDB. To keep them, move .dao away or use another clone. ./dao reset deletes them.");
        }
    }
}
