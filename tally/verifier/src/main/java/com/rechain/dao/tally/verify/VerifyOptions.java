package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.tally.verify.check.OwnReceipt;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command line of the verifier.
 *
 * @param source the path of an archive, or the URL of a proposal or a meeting
 * @param ownCheckpoint the user's own checkpoint, from {@code --checkpoint}
 * @param logUrl the URL of the platform whose whole log is searched
 */
record VerifyOptions(
        String source,
        List<OwnReceipt> receipts,
        @Nullable SignedNote ownCheckpoint,
        TrustedKeys keys,
        List<NoteKey> witnesses,
        @Nullable String logUrl,
        ChainOptions chain,
        RegisterOptions register,
        boolean strict) {
    static final String USAGE =
            """
            Usage: ./dao verify <archive | its folder | address of a proposal or a meeting> [option...]
              --key <key>           the platform's key, or its fingerprint from the minutes or a receipt
              --log <address>       compares the archive with the platform's whole log
              --receipt <file>      checks that the ballot of this receipt counts
              --checkpoint <file>   checks that the log agrees with this checkpoint, or that of this proof
              --witness <key>       requires the cosignature of this witness
              --rpc <url>           checks a vote of token holders against this node of its chain
              --scan                with --rpc: searches the chain for holders who were left out
              --token <chain:0x...> requires a vote of the holders of this token
              --register <file>     compares the voters and their weights with your own list, as CSV
              --voters <file>       writes who could vote and who has voted, as CSV
              --names <file>        the export of members, for names; an auditor's link needs none
              --strict              exits with 4 if the verdict is UNCONFIRMED, or has limits
            With an address, the log is always searched. For a private space, use an auditor's link,
            or put an access token in DAO_TOKEN.
            Exits with 0 if all holds, 1 after a discrepancy, 2 if it cannot check, and 3 if the vote is not logged
            or its chain is not checked.\
            """;
    private static final Set<String> NAMES =
            Set.of(
                    "--receipt",
                    "--checkpoint",
                    "--key",
                    "--witness",
                    "--log",
                    "--rpc",
                    "--token",
                    "--register",
                    "--voters",
                    "--names");
    private static final int MAX_FILE = 1 << 20;

    static VerifyOptions parse(String[] arguments) throws CannotVerifyException {
        Arguments given = new Arguments(arguments, NAMES, Set.of("--strict", "--scan"), USAGE);
        if (given.positional().size() != 1) {
            throw new CannotVerifyException(
                    "Name one archive, or the address of one proposal.\n" + USAGE);
        }
        return of(given.positional().getFirst(), given);
    }

    static VerifyOptions of(String source, Arguments given) throws CannotVerifyException {
        Optional<String> earlier = given.one("--checkpoint");
        return new VerifyOptions(
                source,
                each(given, "--receipt", VerifyOptions::receipt),
                earlier.isEmpty() ? null : checkpoint(earlier.get()),
                TrustedKeys.parse(given.all("--key")),
                each(given, "--witness", VerifyOptions::key),
                given.one("--log").orElse(null),
                ChainOptions.of(given),
                RegisterOptions.of(source, given),
                !given.all("--strict").isEmpty());
    }

    private interface Reader<T> {
        T read(String value) throws CannotVerifyException;
    }

    private static <T> List<T> each(Arguments given, String name, Reader<T> reader)
            throws CannotVerifyException {
        List<T> values = new ArrayList<>();
        for (String value : given.all(name)) {
            values.add(reader.read(value));
        }
        return values;
    }

    private static OwnReceipt receipt(String file) throws CannotVerifyException {
        try {
            return OwnReceipt.parse(readTextFile(file));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new CannotVerifyException(file + " is no receipt: " + e.getMessage() + ".");
        }
    }

    private static SignedNote checkpoint(String file) throws CannotVerifyException {
        String text = readTextFile(file).strip() + "\n";
        return InclusionProof.parse(text)
                .map(InclusionProof::checkpoint)
                .or(() -> SignedNote.parse(text))
                .filter(note -> Checkpoint.in(note).isPresent())
                .orElseThrow(() ->
                        new CannotVerifyException(
                                file + " is no checkpoint. Save one from /log/checkpoint."));
    }

    private static NoteKey key(String text) throws CannotVerifyException {
        return NoteKey.parse(text.strip())
                .orElseThrow(() ->
                        new CannotVerifyException(
                                text + " is no verifier key, which has the form name+id+key."));
    }

    /** Reads a text file, also with a byte order mark, in UTF-16, or with Windows line ends. */
    static String readTextFile(String file) throws CannotVerifyException {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(MAX_FILE);
            boolean isUtf16 = bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE;
            return new String(bytes, isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                    .replace("\uFEFF", "")
                    .replaceAll("(?<! ) *+(\r\n?|\n)", "\n");
        } catch (NoSuchFileException _) {
            throw new CannotVerifyException("There is no file " + file + ".");
        } catch (IOException e) {
            throw new CannotVerifyException(file + " cannot be read: " + e.getMessage());
        }
    }
}
