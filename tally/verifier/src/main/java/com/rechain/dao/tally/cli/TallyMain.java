package com.rechain.dao.tally.cli;

import com.rechain.dao.tally.json.CanonicalJson;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * {@code ./dao tally [OPTION...] FILE}: counts the ballots of a file and prints the result as one
 * line of canonical JSON (RFC 8785). It exits with 0, and warns on the error stream if ballots were
 * rejected. If the file cannot be counted, it explains why and exits with 2.
 */
public final class TallyMain {
    private static final int BAD_INPUT = 2;

    private TallyMain() {}

    public static void main(String[] arguments) {
        System.exit(run(arguments, System.out, System.err));
    }

    /** Runs the command as {@link #main} does, and returns its exit status. */
    public static int run(String[] arguments, PrintStream out, PrintStream err) {
        try {
            return run(TallyOptions.parse(arguments), out, err);
        } catch (BadFileException e) {
            err.println(e.getMessage());
            return BAD_INPUT;
        }
    }

    private static int run(TallyOptions options, PrintStream out, PrintStream err)
            throws BadFileException {
        try (RepeatableFile file = RepeatableFile.of(Path.of(options.file()))) {
            CountResult counted = count(file::open, options);
            byte[] result = CanonicalJson.bytes(counted.result());
            out.write(result, 0, result.length);
            out.write('\n');
            out.flush();
            if (!counted.warning().isEmpty()) {
                err.println(counted.warning());
            }
            return 0;
        } catch (NoSuchFileException e) {
            err.println("There is no file " + e.getFile() + ".");
        } catch (IOException e) {
            err.println(options.file() + " cannot be read: " + e.getMessage());
        }
        return BAD_INPUT;
    }

    private static CountResult count(VoteFile.Source source, TallyOptions options)
            throws BadFileException, IOException {
        FileFormat format = FileFormat.of(source, options);
        if (format != FileFormat.VOTE_FILE) {
            return new ElectionFile(format, source, options).count();
        }
        if (!options.values().isEmpty()) {
            throw new BadFileException(
                    "A vote file has its own rules. Options are for BLT, ABIF and PrefLib files.");
        }
        return VoteFile.count(source);
    }
}
