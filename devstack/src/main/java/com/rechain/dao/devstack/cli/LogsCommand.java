package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.process.LogFile;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the log of a process, or the logs of all instances of a service. */
@Command(name = "logs", description = "Shows the log of a service or backing server.")
final class LogsCommand extends ConsoleCommand {
    private static final String LOG = ".log";

    @Parameters(
            paramLabel = "<service>",
            description = "For example voting-service, voting-service-2 or kafka.")
    private String name = "";

    @Option(names = "-f", description = "Keeps printing new lines.")
    private boolean follow;

    @Option(
            names = "-n",
            paramLabel = "<lines>",
            description = "Number of lines to show (${DEFAULT-VALUE}).")
    private int lines = 200;

    @Override
    public Integer call() {
        Console console = console();
        List<Path> files = matching(logFiles(Workspace.here().logs()));
        for (Path file : files) {
            if (files.size() > 1) {
                console.print("==> " + nameOf(file));
            }
            new LogFile(file).tail(lines).forEach(console::print);
        }
        if (follow) {
            new LogFollower(files, console).run();
        }
        return 0;
    }

    private List<Path> matching(List<Path> all) {
        List<Path> files =
                all.stream()
                        .filter(file -> nameOf(file).matches("\\Q" + name + "\\E(-\\d+)?"))
                        .toList();
        if (files.isEmpty()) {
            String known = String.join(", ", all.stream().map(LogsCommand::nameOf).toList());
            throw usageError(
                    "There is no log of %s. Logs: %s."
                            .formatted(name, known.isEmpty() ? "none" : known));
        }
        return files;
    }

    private static List<Path> logFiles(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(LOG)).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String nameOf(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - LOG.length());
    }
}
