package com.rechain.dao.devstack.cli;

import com.rechain.dao.devstack.backup.BackupCommand;
import com.rechain.dao.devstack.backup.RestoreCommand;
import com.rechain.dao.devstack.caches.CachesCommand;
import com.rechain.dao.devstack.disturb.DisturbCommand;
import com.rechain.dao.devstack.launch.LaunchException;
import com.rechain.dao.devstack.training.TrainCommand;
import com.rechain.dao.services.ServiceName;
import java.util.Arrays;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/**
 * The commands of {@code ./dao} that need Java. Exits with 0, with 1 after a failure, and with 2
 * after wrong usage.
 */
@Command(
        name = "./dao",
        subcommands = {
            UpCommand.class,
            DownCommand.class,
            StatusCommand.class,
            LogsCommand.class,
            CachesCommand.class,
            ResetCommand.class,
            BackupCommand.class,
            RestoreCommand.class,
            DisturbCommand.class,
            TrainCommand.class
        })
public final class Dao {

    private Dao() {}

    public static void main(String... arguments) {
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new Dao())
                .registerConverter(ServiceName.class, new ServiceNameConverter())
                .setExecutionExceptionHandler(Dao::explain);
    }

    private static int explain(Exception failure, CommandLine commandLine, ParseResult parsed)
            throws Exception {
        if (failure instanceof LaunchException launch) {
            commandLine.getErr().println(launch.sentence());
            return 1;
        }
        throw failure;
    }

    /** Converts names such as {@code user-service}. */
    private static final class ServiceNameConverter implements ITypeConverter<ServiceName> {
        @Override
        public ServiceName convert(String text) {
            return ServiceName.named(text)
                    .orElseThrow(() -> new TypeConversionException("the services are " + known()));
        }

        private static String known() {
            return Arrays.stream(ServiceName.values())
                    .map(ServiceName::text)
                    .collect(Collectors.joining(", "));
        }
    }
}
