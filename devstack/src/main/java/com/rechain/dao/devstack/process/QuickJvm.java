package com.rechain.dao.devstack.process;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Options for short-lived JVMs, such as a server for a test or for one developer. They give up peak
 * throughput to use less CPU time in the first minutes.
 */
public final class QuickJvm {
    /** The parent POM has similar options for the JVMs that run tests. */
    public static final List<String> OPTIONS =
            List.of(
                    "-XX:TieredStopAtLevel=1",
                    // The defaults of these two cause a full collection whenever classes or
                    // compiled code have grown by some megabytes.
                    "-XX:MetaspaceSize=256m",
                    "-XX:ReservedCodeCacheSize=240m",
                    // Skips bytecode verification, because the classes come from our own build.
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:-BytecodeVerificationRemote");

    private QuickJvm() {}

    /** The command that starts such a JVM, with further options and arguments. */
    public static List<String> command(String... arguments) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return Stream.of(List.of(java, "-XX:+UseSerialGC"), OPTIONS, List.of(arguments))
                .flatMap(List::stream)
                .toList();
    }
}
