package com.rechain.dao.perf.cli;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Parses command lines with picocli, and explains a wrong argument in one sentence. */
public final class CommandLines {
    static final int WRONG_USAGE = 2;

    private CommandLines() {}

    /** Runs a program and exits with its code, or with 2 for a wrong argument. */
    public static void runAndExit(PerfCommand program, String... arguments) throws Exception {
        Path root = Path.of(System.getProperty("dao.root", "")).toAbsolutePath();
        try {
            System.exit(program.run(root, List.of(arguments)));
        } catch (UsageException e) {
            System.err.println(e.getMessage());
            if (e.getCause() instanceof ParameterException wrong) {
                wrong.getCommandLine().usage(System.err);
            }
            System.exit(WRONG_USAGE);
        }
    }

    /**
     * Parses the arguments into the command, or into the subcommand they name, and returns it.
     *
     * @throws UsageException when an argument is wrong
     */
    public static PerfCommand parse(PerfCommand command, List<String> arguments) {
        CommandLine line =
                new CommandLine(command).setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
        try {
            ParseResult all = line.parseArgs(arguments.toArray(String[]::new));
            ParseResult parsed = all.hasSubcommand() ? all.subcommand() : all;
            PerfCommand named = (PerfCommand) parsed.commandSpec().userObject();
            named.validate(parsed);
            return named;
        } catch (ParameterException e) {
            throw new UsageException(explain(e, arguments), e);
        }
    }

    /** Refuses each of these options if it comes with another argument. */
    public static void requireAlone(ParseResult parsed, String... options) {
        int given = parsed.matchedOptionsSet().size() + parsed.matchedPositionalsSet().size();
        for (String option : options) {
            if (given > 1 && parsed.hasMatchedOption(option)) {
                throw new UsageException(option + " takes no other arguments.");
            }
        }
    }

    private static String explain(ParameterException e, List<String> arguments) {
        String command = e.getCommandLine().getCommandName();
        List<String> unknown = e.getCommandLine().getUnmatchedArguments();
        if (!unknown.isEmpty()) {
            String word = unknown.getFirst();
            return command
                    + (word.startsWith("-") ? " has no option " : " does not take ")
                    + word
                    + ".";
        }
        if (e instanceof MissingParameterException missing) {
            ArgSpec first = missing.getMissing().getFirst();
            String name =
                    first instanceof OptionSpec option ? option.longestName() : first.paramLabel();
            String values = first.arity().min() == 2 ? "two values" : "a value";
            return arguments.contains(name)
                    ? name + " needs " + values + "."
                    : command + " needs " + name + ".";
        }
        return e.getArgSpec() instanceof OptionSpec option
                ? wrongValue(option, e)
                : e.getMessage() + ".";
    }

    /** Explains a wrong value. A converter's error message is appended to the option's name. */
    private static String wrongValue(OptionSpec option, ParameterException e) {
        String name = option.longestName();
        String value = e.getValue();
        if (e.getCause() instanceof UsageException converter) {
            return name + " " + converter.getMessage();
        }
        if (option.type() == Instant.class) {
            return "%s takes a time such as 2026-11-20T00:00:00Z, not %s.".formatted(name, value);
        }
        if (!List.of(int.class, Integer.class, long.class).contains(option.type())) {
            return e.getMessage() + ".";
        }
        return value.matches("-?[0-9]+")
                ? "%s is out of range: %s.".formatted(name, value)
                : "%s takes a whole number, not %s.".formatted(name, value);
    }
}
