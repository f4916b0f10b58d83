package com.rechain.dao.e2e.released;

import com.rechain.dao.backup.BackupMain;
import com.rechain.dao.devstack.cli.Dao;
import com.rechain.dao.e2e.support.Command;
import com.rechain.dao.perf.bench.Bench;
import com.rechain.dao.perf.chaos.ChaosCommand;
import com.rechain.dao.perf.cli.Perf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * All commands of {@code ./dao} and of the backup program, alone and with each of their flags. A
 * flag counts only if the code knows it: a line in the help is not enough.
 */
final class OfferedCommands {
    /** A command at the beginning of a line, and its text up to the next command or empty line. */
    private static final Pattern USAGE =
            Pattern.compile("(?m)^ *(\\./dao(?: [a-z]+)+)(.*(?:\\n +(?!\\./dao )\\S.*)*)");

    private static final Pattern FLAG = Pattern.compile("(?<![\\w:-])--?[a-z][a-z0-9-]*");

    private final SortedSet<String> offered = new TreeSet<>(Set.of("./dao help"));

    static SortedSet<String> all() throws IOException {
        OfferedCommands commands = new OfferedCommands();
        commands.addScript(Command.of("sh", "dao", "help").run());
        commands.add("./dao perf", new CommandLine(Perf.class));
        commands.add("./dao bench", new CommandLine(Bench.class));
        commands.add("./dao chaos", new CommandLine(ChaosCommand.class));
        commands.add("./dao verify", quoted("verify/VerifyOptions.java", "--[a-z-]+"));
        commands.add("./dao secret", quoted("verify/SecretMain.java", "vote|open|--[a-z-]+"));
        commands.add("./dao tally", quoted("cli", "--[a-z-]+"));
        // Options lists further flags in one string, separated by spaces.
        quoted("cli/TallyOptions.java", "(?: ?--[a-z][a-z-]*+)+")
                .forEach(list -> commands.add("./dao tally", flags(list)));
        CommandLine backup = new CommandLine(BackupMain.class);
        commands.add(backup.getCommandName(), backup);
        return commands.offered;
    }

    /** Adds the commands in the help of the script, except {@code perf} and {@code bench}. */
    private void addScript(String help) {
        CommandLine dao = new CommandLine(Dao.class);
        Set<String> known = flagsInCode(help);
        for (MatchResult usage : USAGE.matcher(help).results().toList()) {
            String word = usage.group(1).split(" ", -1)[1];
            CommandLine inJava = dao.getSubcommands().get(word);
            if (inJava != null) {
                add("./dao " + word, inJava);
            } else if (!word.equals("perf") && !word.equals("bench")) {
                Set<String> flags = flags(usage.group(2));
                flags.retainAll(known);
                add(usage.group(1), flags);
            }
        }
    }

    private void add(String name, CommandLine command) {
        add(name, command.getCommandSpec().optionsMap().keySet());
        command.getSubcommands().forEach((word, inner) -> add(name + " " + word, inner));
    }

    private void add(String name, Set<String> flags) {
        offered.add(name);
        flags.forEach(flag -> offered.add(name + " " + flag));
    }

    /** The string literals of this form in sources of tally, which reads its arguments itself. */
    private static Set<String> quoted(String sources, String form) {
        Path path =
                ProjectFiles.ROOT
                        .resolve("tally/verifier/src/main/java/com/rechain/dao/tally")
                        .resolve(sources);
        return ProjectFiles.below(path, ".java").stream()
                .flatMap(file ->
                        Pattern.compile("\"(" + form + ")\"")
                                .matcher(ProjectFiles.text(file))
                                .results())
                .map(literal -> literal.group(1))
                .collect(Collectors.toSet());
    }

    /** The flags in the code that reads them without picocli, outside of help and comments. */
    private static Set<String> flagsInCode(String help) {
        List<Path> files =
                new ArrayList<>(
                        ProjectFiles.below(ProjectFiles.ROOT.resolve("devstack/shell"), ""));
        files.add(ProjectFiles.ROOT.resolve("dao"));
        Set<String> helpLines = help.lines().collect(Collectors.toSet());
        return flags(
                files.stream()
                        .flatMap(file -> ProjectFiles.text(file).lines())
                        .filter(line -> !helpLines.contains(line) && !line.strip().startsWith("#"))
                        .collect(Collectors.joining("\n")));
    }

    private static Set<String> flags(String text) {
        return FLAG.matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
