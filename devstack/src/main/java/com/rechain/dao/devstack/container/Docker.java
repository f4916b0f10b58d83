package com.rechain.dao.devstack.container;

import com.rechain.dao.devstack.launch.LaunchException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Runs the program {@code docker}. */
public final class Docker {
    private Docker() {}

    /** Whether the program is installed and its engine runs. */
    public static boolean answers() {
        return succeeds("version");
    }

    public static boolean succeeds(String... arguments) {
        try {
            run(arguments);
            return true;
        } catch (LaunchException _) {
            return false;
        }
    }

    /** Runs docker and returns its output; on failure, throws with that output. */
    public static String run(String... arguments) {
        List<String> command = Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList();
        try {
            Process docker = new ProcessBuilder(command).redirectErrorStream(true).start();
            byte[] bytes = docker.getInputStream().readAllBytes();
            String output = new String(bytes, StandardCharsets.UTF_8).strip();
            if (docker.onExit().join().exitValue() != 0) {
                throw new LaunchException(String.join(" ", command) + " failed: " + output);
            }
            return output;
        } catch (IOException e) {
            throw new LaunchException("Failed to run docker: " + e.getMessage(), e);
        }
    }
}
