package com.rechain.dao.perf.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Runs external programs and waits for them to exit. */
public final class Programs {
    private Programs() {}

    /** Runs a program with arguments and returns its output, including standard error. */
    public static String run(Object... words) throws IOException {
        List<String> command = Stream.of(words).map(Object::toString).toList();
        return run(command.getFirst(), new ProcessBuilder(command).redirectErrorStream(true));
    }

    /**
     * Returns the output of a program.
     *
     * @throws IOException with the name and the output if its exit code is not 0
     */
    public static String run(String name, ProcessBuilder program) throws IOException {
        Process process = program.start();
        String printed =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(name + " failed: " + printed);
        }
        return printed;
    }
}
