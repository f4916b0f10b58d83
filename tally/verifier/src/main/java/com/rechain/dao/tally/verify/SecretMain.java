package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Findings;
import java.io.Console;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * {@code ./dao secret}: casts an encrypted ballot, or sends a trustee's partial decryption of a
 * result. Both commands first verify the data that the platform sends.
 */
public final class SecretMain {
    static final String USAGE =
            """
            Usage: ./dao secret vote <address of a proposal> <choice> [--key <key>] [--group <characters>]
                     checks the vote's key against the log, encrypts a choice such as 1 or [2,3], casts it,
                     and prints the receipt. With - as the choice, it is read from the standard input
                   ./dao secret open <address of a proposal> <recovery sheet, or a file with its code> [option...]
                     checks the log and every ballot, and sends this trustee's part of the decryption
              --key <key>          the key of the log or its fingerprint; for open, in place of the remembered one
              --group <characters> votes only if this group of trustees holds the key
              --witness <key>      requires the cosignature of this witness
              --checkpoint <file>  checks that the log continues this checkpoint
              --rpc <url>          opens a vote of token holders only if it agrees with this node
              --ballots <number>   opens only the totals of this many ballots; without it, a terminal asks
            Both need an access token in DAO_TOKEN.\
            """;

    private SecretMain() {}

    /**
     * The computer that a command runs on.
     *
     * @param memory the folder that records which totals a trustee has decrypted
     * @param person asks the user a question, and returns whether the answer is yes
     */
    public record Device(Path memory, Clock clock, Predicate<String> person) {
        static Device local() {
            Path state =
                    Optional.ofNullable(System.getenv("XDG_STATE_HOME"))
                            .filter(path -> !path.isEmpty())
                            .map(Path::of)
                            .orElse(Path.of(System.getProperty("user.home"), ".local", "state"));
            return new Device(
                    state.resolve("rechain-dao/trustee"), Clock.systemUTC(), Device::askAtTerminal);
        }

        /** Without a terminal the answer is yes; scripts use {@code --ballots} instead. */
        private static boolean askAtTerminal(String question) {
            Console console = System.console();
            return console == null
                    || String.valueOf(console.readLine("%s [y/N] ", question))
                            .matches("(?i)\\s*y(es)?\\s*");
        }
    }

    public static void main(String[] arguments) throws InterruptedException {
        System.exit(run(arguments, System.getenv("DAO_TOKEN"), System.out, System.err));
    }

    /** Runs the command as {@link #main} does, and returns its exit status. */
    public static int run(
            String[] arguments, @Nullable String token, PrintStream out, PrintStream err)
            throws InterruptedException {
        return run(arguments, token, out, err, Device.local());
    }

    /** Runs the command with the given folder, clock and prompt, for example in a test. */
    public static int run(
            String[] arguments,
            @Nullable String token,
            PrintStream out,
            PrintStream err,
            Device device)
            throws InterruptedException {
        if (List.of(arguments).contains("--help")) {
            out.println(USAGE);
            return 0;
        }
        Arguments given;
        try {
            given = parse(arguments);
        } catch (CannotVerifyException e) {
            err.println(e.getMessage());
            return 2;
        }
        if (token == null) {
            err.println(USAGE);
            return 2;
        }
        try {
            List<String> words = given.positional();
            VerifyOptions options = VerifyOptions.of(words.get(1), given);
            out.println(
                    words.getFirst().equals("vote")
                            ? new SecretVoteCommand(
                                            options,
                                            given.one("--group"),
                                            token,
                                            new Findings(err, err))
                                    .run(words.get(2))
                            : new TrusteeOpenCommand(options, token, device, new Findings(out, err))
                                    .run(RecoverySheet.read(words.get(2)), given.one("--ballots")));
            return 0;
        } catch (CannotVerifyException
                | IOException
                | Archive.UnreadableException
                | IllegalArgumentException
                | DateTimeException e) {
            err.println(String.valueOf(e.getMessage()).replaceAll("\\p{Cc}", "?"));
            return 1;
        }
    }

    private static Arguments parse(String[] arguments) throws CannotVerifyException {
        Set<String> options =
                arguments.length > 0 && arguments[0].equals("vote")
                        ? Set.of("--key", "--group")
                        : Set.of("--key", "--witness", "--checkpoint", "--ballots", "--rpc");
        Arguments given = new Arguments(arguments, options, Set.of(), USAGE);
        if (given.positional().size() != 3 || !Set.of("vote", "open").contains(arguments[0])) {
            throw new CannotVerifyException(USAGE);
        }
        return given;
    }
}
