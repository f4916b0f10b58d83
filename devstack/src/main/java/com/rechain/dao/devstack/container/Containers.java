package com.rechain.dao.devstack.container;

import com.rechain.dao.devstack.backing.Secrets;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.process.OrphanGuard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The containers, the network and the volumes that belong to a state folder. Containers and network
 * exist only while the servers run; the volumes keep the data. All names begin with {@code
 * rechain-dao-} and a random id from the folder, so the folder can be moved.
 */
public final class Containers {
    private static final List<String> WITH_VOLUME =
            List.of(ContainerSpec.PRIMARY, ContainerSpec.REPLICA, ContainerSpec.KAFKA);
    private static final List<String> SERVERS =
            Stream.concat(WITH_VOLUME.stream(), Stream.of(ContainerSpec.REDIS)).toList();
    private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(30);
    private static final int ID_BYTES = 5;

    private final Path state;
    private final String prefix;

    public Containers(Path state) {
        this.state = state.toAbsolutePath();
        byte[] random = Base64.getDecoder().decode(Secrets.in(state).value("containers"));
        this.prefix = "rechain-dao-" + HexFormat.of().formatHex(random, 0, ID_BYTES);
    }

    /** Whether servers were started in containers for this folder. */
    public static boolean existFor(Path state) {
        return Files.isDirectory(folder(state));
    }

    /** Whether the child process of this name is the client of a container. */
    public static boolean isServer(String process) {
        return SERVERS.contains(process);
    }

    /** Kills and removes the containers, and keeps their data. Returns whether there were any. */
    public boolean remove() {
        boolean found = anyContainerExists();
        if (found) {
            Docker.succeeds(removeContainersArgs());
            // The OrphanGuard of a launcher that just crashed may be removing them too.
            if (!Await.until(REMOVAL_LIMIT, () -> !anyContainerExists())) {
                throw new LaunchException(
                        "Docker does not remove the containers " + prefix + "-*.");
            }
        }
        Docker.succeeds(removeNetworkArgs());
        return found;
    }

    public void deleteData() {
        remove();
        Docker.run(removeVolumesArgs());
    }

    /** Creates the network and registers the cleanup. Deletes a failed first start's data. */
    void prepare(ContainerLifetime lifetime) {
        if (!isInitialized()) {
            // MySQL cannot start on the files left by an interrupted first start.
            deleteData();
        } else if (lifetime == ContainerLifetime.PERSISTENT
                && !Docker.succeeds(withNames(WITH_VOLUME, "volume", "inspect"))) {
            throw new LaunchException(
                    ("Docker no longer has the volumes %s-* with the data. Switch back to the"
                                    + " engine that has them (docker context ls), or start anew"
                                    + " with ./dao reset.")
                            .formatted(prefix));
        }
        List<String[]> cleanUp =
                new ArrayList<>(List.of(removeContainersArgs(), removeNetworkArgs()));
        if (lifetime != ContainerLifetime.PERSISTENT) {
            cleanUp.add(removeVolumesArgs());
        }
        List<String> commands = cleanUp.stream().map(c -> "docker " + String.join(" ", c)).toList();
        if (lifetime == ContainerLifetime.SHARED) {
            write(state.resolve("remove"), commands);
        } else {
            OrphanGuard.runAtEnd(commands);
        }
        if (!Docker.succeeds("network", "inspect", prefix)) {
            Docker.run("network", "create", prefix);
        }
    }

    /** Whether a first start has completed. */
    boolean isInitialized() {
        return Files.exists(marker());
    }

    void markInitialized() {
        write(marker(), List.of(prefix));
    }

    private static void write(Path file, List<String> lines) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path state() {
        return state;
    }

    static Path folder(Path state) {
        return state.resolve("containers");
    }

    public String network() {
        return prefix;
    }

    /** The name of a server's container, and of its volume. */
    public String nameOf(String server) {
        return prefix + "-" + server;
    }

    private Path marker() {
        return folder(state).resolve("initialized");
    }

    private boolean anyContainerExists() {
        return Docker.run("ps", "--all", "--format={{.Names}}").contains(prefix);
    }

    /** {@code --volumes} removes only anonymous volumes, which some images declare. */
    private String[] removeContainersArgs() {
        return withNames(SERVERS, "rm", "--force", "--volumes");
    }

    private String[] removeNetworkArgs() {
        return new String[] {"network", "rm", prefix};
    }

    private String[] removeVolumesArgs() {
        return withNames(WITH_VOLUME, "volume", "rm", "--force");
    }

    private String[] withNames(List<String> servers, String... command) {
        return Stream.concat(Stream.of(command), servers.stream().map(this::nameOf))
                .toArray(String[]::new);
    }
}
