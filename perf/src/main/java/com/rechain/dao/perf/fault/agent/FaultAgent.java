package com.rechain.dao.perf.fault.agent;

import java.lang.instrument.Instrumentation;
import java.nio.file.Path;

/**
 * Inserts one fault into the JVM that loads it by {@code -javaagent}. Refuses to work when the
 * database is on another machine, so that no real platform gets a fault by mistake.
 */
public final class FaultAgent {
    private static final String DATABASE = "DAO_DB_PRIMARY_URL";
    private static final String LOOPBACK = "jdbc:mysql://127.0.0.1:";

    private FaultAgent() {}

    /**
     * Called by the JVM before the service's own main method.
     *
     * @param argument {@code <fault>,<file>[,<port>]}: the file is created once the fault is
     *     inserted; with a port, only the instance that listens there gets it
     */
    public static void premain(String argument, Instrumentation instrumentation) {
        String database = System.getenv(DATABASE);
        if (database == null || !database.startsWith(LOOPBACK)) {
            throw new IllegalStateException(
                    "Faults are for tests only: the database must be on this machine.");
        }
        String[] parts = argument.split(",");
        if (parts.length > 2 && !parts[2].equals(System.getenv("DAO_HTTP_PORT"))) {
            return;
        }
        CodeFault fault = CodeFault.valueOf(parts[0]);
        instrumentation.addTransformer(new FaultInserter(fault, Path.of(parts[1])));
    }
}
