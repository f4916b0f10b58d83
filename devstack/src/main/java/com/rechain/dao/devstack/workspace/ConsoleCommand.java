package com.rechain.dao.devstack.workspace;

import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of {@code ./dao} that prints to the terminal and returns an exit code. */
public abstract class ConsoleCommand implements Callable<Integer> {

    @Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it before the call
    private CommandSpec spec;

    protected final Console console() {
        return new Console(spec.commandLine().getOut());
    }

    /** An exception that makes picocli print the message and the usage, and exit with 2. */
    protected final ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
