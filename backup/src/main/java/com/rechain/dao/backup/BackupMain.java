package com.rechain.dao.backup;

import java.io.IOException;
import java.sql.SQLException;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParseResult;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * Entry point of the backup program. Exits with 0, with 1 after a failure, and with 2 after wrong
 * usage.
 */
@Command(
        name = "rechain-dao-backup",
        description = "Backs up and restores REChain DAO.",
        subcommands = {BackupCommand.class, RestoreCommand.class})
public final class BackupMain {
    private BackupMain() {}

    public static void main(String... arguments) {
        // Silences the libraries' logging; failures arrive as exceptions.
        System.setProperty("slf4j.internal.verbosity", "ERROR");
        System.exit(
                new CommandLine(new BackupMain())
                        .setExecutionExceptionHandler(BackupMain::reportFailure)
                        .execute(arguments));
    }

    private static int reportFailure(Exception failure, CommandLine commandLine, ParseResult parsed)
            throws Exception {
        if (failure instanceof BackupException expected) {
            commandLine.getErr().println(expected.getMessage());
            return 1;
        }
        if (failure instanceof SQLException
                || failure instanceof IOException
                || failure instanceof KafkaException
                || failure instanceof SdkException) {
            commandLine.getErr().println(BackupException.SERVER_FAILED + failure);
            return 1;
        }
        throw failure;
    }
}
