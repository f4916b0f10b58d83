package com.rechain.dao.perf.check;

import com.rechain.dao.perf.cli.PerfCommand;
import com.rechain.dao.perf.platform.PlatformDatabases;
import java.nio.file.Path;
import java.sql.SQLException;
import picocli.CommandLine.Command;

/** {@code ./dao perf check}: verifies the data of the running platform. */
@Command(name = "check", description = "Verifies the data of the running platform.")
public final class CheckCommand implements PerfCommand {
    @Override
    public int run(Path root) throws SQLException {
        return new DataChecks(PlatformDatabases.running(root), System.out).run() ? 0 : 1;
    }
}
