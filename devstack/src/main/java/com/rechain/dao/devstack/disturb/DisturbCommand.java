package com.rechain.dao.devstack.disturb;

import com.rechain.dao.devstack.launch.Folders;
import com.rechain.dao.devstack.process.FrozenProcesses;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Runs a command while the machine is disturbed, for {@code ./dao test --disturbed}. Exits with the
 * command's status.
 */
@Command(
        name = "disturb",
        hidden = true,
        description = "Runs a command while the machine is disturbed.")
public final class DisturbCommand extends ConsoleCommand {
    private static final int SEEDS = 1_000_000;

    @Option(
            names = "--seed",
            description = "Seed of an earlier run, to repeat the same disturbance.")
    private Optional<Long> seed = Optional.empty();

    @Parameters(arity = "1..*", description = "The command and its arguments.")
    private List<String> command = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        long chosen = seed.orElseGet(() -> ThreadLocalRandom.current().nextLong(SEEDS));
        console().print("Disturbing the machine; repeat with --disturbed=" + chosen);
        Path folder = Files.createTempDirectory("dao-frozen");
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put(FrozenProcesses.VARIABLE, folder.toString());
        Process process = builder.start();
        FrozenProcesses frozen = new FrozenProcesses(Optional.of(folder));
        Disturbance disturbance = Disturbance.start(process.toHandle(), frozen, chosen);
        // After Ctrl-C, this process ends first and must not leave paused processes behind.
        Thread resumeProcesses = new Thread(disturbance::close);
        Runtime.getRuntime().addShutdownHook(resumeProcesses);
        try (disturbance) {
            return process.waitFor();
        } finally {
            Folders.delete(folder);
        }
    }
}
