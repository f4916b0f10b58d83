package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.container.Containers;
import com.rechain.dao.devstack.embedded.BackingPorts;
import com.rechain.dao.devstack.fleet.PortPlan;
import com.rechain.dao.devstack.mail.MailCatcher;
import com.rechain.dao.devstack.mail.MailPorts;
import com.rechain.dao.devstack.port.InstancePorts;
import com.rechain.dao.devstack.port.Ports;
import com.rechain.dao.devstack.workspace.Console;
import com.rechain.dao.devstack.workspace.ConsoleCommand;
import com.rechain.dao.devstack.workspace.Workspace;
import com.rechain.dao.services.ServiceName;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Shows every process of the platform with its port, its memory and whether it responds. */
@Command(
        name = "status",
        description =
                "Shows the running processes. Exits with 1 if there are none or one does not"
                        + " respond. The services for mail and uploads may still be starting.")
final class StatusCommand extends ConsoleCommand {
    /** An unresponsive process younger than this is shown as starting. */
    private static final Duration USUAL_START = Duration.ofMinutes(2);

    private static final String ROW_FORMAT = "%-20s %8s %7s %9s  %s";

    @Override
    public Integer call() {
        Console console = console();
        Workspace workspace = Workspace.here();
        Map<String, ProcessHandle> children = workspace.children();
        if (children.isEmpty()) {
            console.print("Nothing is running.");
            return 1;
        }
        console.print(ROW_FORMAT.formatted("PROCESS", "PID", "PORT", "MEMORY", "STATE"));
        boolean allFine = true;
        long total = 0;
        for (Map.Entry<String, ProcessHandle> child : children.entrySet()) {
            int port = port(child.getKey());
            boolean answers = Ports.answers(port);
            boolean isNew = isNew(child.getValue());
            // For a container, the process is only the Docker client, so skip its memory.
            boolean inDocker =
                    Containers.existFor(workspace.state()) && Containers.isServer(child.getKey());
            long memory = inDocker ? 0 : ResidentMemory.residentMebibytes(child.getValue());
            console.print(
                    ROW_FORMAT.formatted(
                            child.getKey(),
                            child.getValue().pid(),
                            port,
                            inDocker ? "in Docker" : memory + " MiB",
                            state(answers, isNew)));
            allFine &= isFine(child.getKey(), answers, isNew);
            total += memory;
        }
        console.print(ROW_FORMAT.formatted("total", "", "", total + " MiB", ""));
        if (children.containsKey(MailCatcher.NAME)) {
            console.print("Mail is shown at " + MailPorts.FIXED.pageUrl());
        }
        return allFine ? 0 : 1;
    }

    /** A process is fine if it responds, or is a non-essential service still starting. */
    static boolean isFine(String process, boolean answers, boolean isNew) {
        boolean startsLast =
                Stream.of(ServiceName.values())
                        .anyMatch(one -> !one.isEssential() && process.startsWith(one.text()));
        return answers || (isNew && startsLast);
    }

    private static String state(boolean answers, boolean isNew) {
        if (answers) {
            return "up";
        }
        return isNew ? "starting" : "not responding";
    }

    private static boolean isNew(ProcessHandle process) {
        Instant began = process.info().startInstant().orElse(Instant.EPOCH);
        return began.plus(USUAL_START).isAfter(Instant.now());
    }

    /** The fixed port of a process. */
    static int port(String name) {
        return switch (name) {
            case "mariadb-primary", "mysql-primary" -> BackingPorts.FIXED.primary();
            case "mariadb-replica", "mysql-replica" -> BackingPorts.FIXED.replica();
            case "redis" -> BackingPorts.FIXED.redis();
            case "kafka" -> BackingPorts.FIXED.kafka();
            case Anvil.NAME -> Anvil.PORT;
            case MailCatcher.NAME -> MailPorts.FIXED.smtp();
            default -> PortPlan.fixedOf(name).map(InstancePorts::http).orElse(0);
        };
    }
}
