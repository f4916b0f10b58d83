package com.rechain.dao.devstack.workspace;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.process.PidFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The repository and its folder {@code .dao}, which holds the state of a local platform. */
public record Workspace(Path root) {
    private static final String LAUNCHER = "launcher";
    private static final String PID = ".pid";

    /** The workspace in the system property {@code dao.root}, which the script {@code dao} sets. */
    public static Workspace here() {
        return new Workspace(Path.of(System.getProperty("dao.root", "")).toAbsolutePath());
    }

    public Path state() {
        return root.resolve(".dao");
    }

    public Path binaries() {
        return state().resolve("bin");
    }

    public Path logs() {
        return state().resolve("logs");
    }

    /** This file exists if the demo data have been created. */
    public Path demoMarker() {
        return state().resolve("demo-filled-in");
    }

    /** This file exists if the demo's token community has been created. */
    public Path tokenDemoMarker() {
        return state().resolve("token-demo-filled-in");
    }

    /** Whether an earlier start with {@code --chain} has left chain data. */
    public boolean hasChain() {
        return Files.exists(state().resolve(Anvil.NAME));
    }

    /** The containers and volumes of the platform, unless it uses the embedded servers. */
    public Optional<Containers> containers() {
        return Containers.existFor(state())
                ? Optional.of(new Containers(state()))
                : Optional.empty();
    }

    /** Whether the launcher or any of its child processes runs. */
    public boolean isRunning() {
        return launcher().process().isPresent() || !children().isEmpty();
    }

    public void requireStopped() {
        if (isRunning()) {
            throw new LaunchException("REChain DAO is running; stop it with ./dao down first.");
        }
    }

    public PidFile launcher() {
        return pidFile(LAUNCHER);
    }

    /** The running child processes by name. */
    public Map<String, ProcessHandle> children() {
        Map<String, ProcessHandle> children = new LinkedHashMap<>();
        for (String name : names()) {
            pidFile(name).process().ifPresent(process -> children.put(name, process));
        }
        return children;
    }

    public PidFile pidFile(String name) {
        return new PidFile(state().resolve("run").resolve(name + PID));
    }

    private List<String> names() {
        Path folder = state().resolve("run");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(PID))
                    .map(file -> file.substring(0, file.length() - PID.length()))
                    .filter(name -> !name.equals(LAUNCHER))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
