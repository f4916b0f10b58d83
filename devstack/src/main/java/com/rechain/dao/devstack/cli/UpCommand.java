package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.launch.Await;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.training.BackgroundTraining;
import com.rechain.dao.devstack.workspace.BackingMode;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.services.ServiceName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the platform and stays in the foreground until it is stopped. */
@Command(name = "up", description = "Starts the platform and runs until Ctrl-C or ./dao down.")
final class UpCommand extends ConsoleCommand {
    private static final long DISK_NEEDED = 2L << 30;
    private static final int MAX_INSTANCES = 9;
    private static final Duration SIGNAL_DELAY = Duration.ofMillis(500);

    @Option(
            names = "--instances",
            paramLabel = "<service>=<count>",
            description = "Number of instances of a service; the gateway balances the load.")
    private Map<ServiceName, Integer> instances = Map.of();

    @Option(names = "--no-demo", description = "Does not create the demo data.")
    private boolean noDemo;

    @Option(names = "--no-training", description = "Does not train the services in the background.")
    private boolean noTraining;

    @Option(
            names = "--short-run",
            description = "Starts faster and reaches lower rates, for tests; does not train.")
    private boolean shortRun;

    @Option(
            names = "--containers",
            description =
                    "Runs MySQL, Redis and Kafka in Docker, even if the embedded servers can run.")
    private boolean containers;

    @Option(names = "--chain", description = "Adds a local chain with a token, for wallets.")
    private boolean chain;

    private volatile boolean stopping;
    private boolean trains;

    @Override
    public Integer call() {
        instances.forEach(this::requireValidCount);
        Console console = console();
        Workspace workspace = Workspace.here();
        requireNothingRuns(workspace);
        requireDisk(workspace.root());
        BackingMode kind = BackingMode.of(workspace, containers);
        // After a crash, containers may still hold the ports.
        workspace.containers().ifPresent(Containers::remove);
        LocalDemo demo = new LocalDemo(workspace, !noDemo, operators());
        trains = !noTraining && !shortRun && BackgroundTraining.shouldRun(workspace);
        // Before training there are no AOT caches, and C2 would double the start time.
        LocalStack stack =
                new LocalStack(
                        workspace, kind, instances, demo.operator(), shortRun || trains, chain);
        stack.requirePorts();
        BackgroundTraining training = new BackgroundTraining(workspace);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> stop(stack, training, workspace, console), "stop"));
        workspace.launcher().write(ProcessHandle.current());
        console.print(
                kind == BackingMode.CONTAINERS
                        ? "Starting REChain DAO, with MySQL, Redis and Kafka in containers (the first start downloads their images)"
                        : "Starting REChain DAO");
        console.print("  That takes about a minute on two slow cores");
        try {
            run(stack, training, demo, console);
        } catch (RuntimeException e) {
            // Failures during a shutdown are expected. Without setsid, Ctrl-C may end a Docker
            // client before the shutdown has begun.
            if (!Await.until(SIGNAL_DELAY, () -> stopping)) {
                throw e;
            }
        }
        return 0;
    }

    private void run(
            LocalStack stack, BackgroundTraining training, LocalDemo demo, Console console) {
        Runnable remainingDemo =
                stack.processes()
                        .runWhileAlive(() -> {
                            console.timed("total", () -> stack.start(console));
                            return demo.prepare(stack.url(), chain, console);
                        });
        stack.startOthers();
        WelcomeMessage welcome = new WelcomeMessage(stack.url(), console);
        welcome.show(demo, chain);
        if (shortRun || trains) {
            welcome.showSlowerRun(trains);
        }
        Thread.ofVirtual()
                .name("after-start")
                .start(() -> complete(remainingDemo, stack, training, console));
        throw stack.processes().awaitExit().failure("ended unexpectedly");
    }

    /**
     * Creates the rest of the demo data while the platform is in use. Training comes last, because
     * the first mails would wait for it.
     */
    private void complete(
            Runnable remainingDemo,
            LocalStack stack,
            BackgroundTraining training,
            Console console) {
        try {
            remainingDemo.run();
            stack.awaitAll();
            if (trains) {
                training.run(console);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (LaunchException e) {
            // Failures during a shutdown are expected.
            if (!stopping) {
                console.print(e.sentence());
            }
        }
    }

    private static String operators() {
        return Optional.ofNullable(System.getenv(LocalStack.OPERATORS)).orElse("");
    }

    private void requireValidCount(ServiceName service, Integer count) {
        if (count < 1 || count > MAX_INSTANCES) {
            throw usageError(
                    "--instances %s=%d: must be between 1 and %d."
                            .formatted(service.text(), count, MAX_INSTANCES));
        }
    }

    private static void requireNothingRuns(Workspace workspace) {
        workspace
                .launcher()
                .process()
                .ifPresent(process -> {
                    throw new LaunchException(
                            "REChain DAO runs already (process %d); ./dao down stops it."
                                    .formatted(process.pid()));
                });
        if (!workspace.children().isEmpty()) {
            throw new LaunchException(
                    "Processes of an earlier run are still there (%s); ./dao down ends them."
                            .formatted(String.join(", ", workspace.children().keySet())));
        }
    }

    private static void requireDisk(Path root) {
        try {
            long usable = Files.getFileStore(root).getUsableSpace();
            if (usable < DISK_NEEDED) {
                throw new LaunchException(
                        "There are %d MiB of disk left at %s, and 2 GiB are needed."
                                .formatted(usable >> 20, root));
            }
        } catch (IOException e) {
            throw new LaunchException(
                    "Failed to read the free disk space of %s: %s".formatted(root, e.getMessage()),
                    e);
        }
    }

    private void stop(
            LocalStack stack, BackgroundTraining training, Workspace workspace, Console console) {
        stopping = true;
        console.print("Stopping");
        long begin = System.nanoTime();
        training.close();
        stack.close();
        workspace.launcher().delete();
        console.print(
                "Stopped after %.1f s; the data stay in .dao%s"
                        .formatted(
                                Duration.ofNanos(System.nanoTime() - begin).toMillis() / 1000.0,
                                workspace.containers().isPresent()
                                        ? " and in Docker's volumes"
                                        : ""));
    }
}
