package com.rechain.dao.perf.bench.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;

/** Times a program that verifies a file. Fails unless it prints the expected verdict. */
public record VerifierRun(Path file, String verdict) {
    /** Runs {@code dao-verify.jar} with a heap of 1 GiB and returns the seconds it took. */
    public double timeOurJar(Path root) throws IOException, InterruptedException {
        return time(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:+UseSerialGC",
                "-jar",
                root.resolve("tally/target/dao-verify.jar").toString(),
                file.toString());
    }

    /** Runs a command in the file's folder and returns the seconds it took. */
    public double time(String... command) throws IOException, InterruptedException {
        long began = System.nanoTime();
        Process program =
                new ProcessBuilder(command)
                        .directory(file.resolveSibling("").toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(program.getInputStream().readAllBytes(), UTF_8);
        program.waitFor();
        if (!output.contains(verdict) || output.contains("WRONG")) {
            throw new IllegalStateException(command[0] + " did not accept the vote: " + output);
        }
        return (System.nanoTime() - began) / 1e9;
    }
}
