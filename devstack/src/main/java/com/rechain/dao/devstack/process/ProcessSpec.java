package com.rechain.dao.devstack.process;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * How to run a child process.
 *
 * @param name name for users, and of the log and pid file
 * @param command program and arguments
 * @param environment environment variables, in addition to those of the launcher
 * @param workingDirectory working directory
 * @param state folder for {@code logs/} and {@code run/}
 */
public record ProcessSpec(
        String name,
        List<String> command,
        Map<String, String> environment,
        Path workingDirectory,
        Path state) {

    public ProcessSpec {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
    }

    Path logFile() {
        return state.resolve("logs").resolve(name + ".log");
    }

    Path pidFile() {
        return state.resolve("run").resolve(name + ".pid");
    }
}
