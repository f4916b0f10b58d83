package com.rechain.dao.perf.cli;

import com.rechain.dao.perf.capacity.CapacityCommand;
import com.rechain.dao.perf.check.CheckCommand;
import com.rechain.dao.perf.diagnose.DiagnoseCommand;
import com.rechain.dao.perf.lab.RunCommand;
import com.rechain.dao.perf.lab.page.ReportCommand;
import com.rechain.dao.perf.plant.PlantCommand;
import com.rechain.dao.perf.pools.PoolsCommand;
import com.rechain.dao.perf.queries.QueriesCommand;
import com.rechain.dao.perf.seed.SeedCommand;
import com.rechain.dao.perf.verify.VerifyCommand;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * {@code ./dao perf <command> …}: exits with the command's code, or with 2 for a wrong argument.
 */
@Command(
        name = "perf",
        subcommands = {
            CapacityCommand.class,
            CheckCommand.class,
            DiagnoseCommand.class,
            PlantCommand.class,
            PoolsCommand.class,
            QueriesCommand.class,
            ReportCommand.class,
            RunCommand.class,
            SeedCommand.class,
            VerifyCommand.class
        })
public final class Perf implements PerfCommand {
    public static void main(String[] arguments) throws Exception {
        CommandLines.runAndExit(new Perf(), arguments);
    }

    /** Without a command, lists the commands and their options. */
    @Override
    public int run(Path root) {
        System.err.println("Usage: ./dao perf <command>");
        for (CommandLine command : new CommandLine(this).getSubcommands().values()) {
            CommandLine.Help help = command.getHelp();
            System.err.print(help.synopsis(0).indent(2) + help.description().indent(6));
        }
        return CommandLines.WRONG_USAGE;
    }
}
