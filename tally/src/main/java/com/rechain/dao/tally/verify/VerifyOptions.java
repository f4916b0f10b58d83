package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Checkpoint;
import com.rechain.dao.tally.note.InclusionProof;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.tally.verify.check.OwnReceipt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command line of the verifier.
 *
 * @param source the path of an archive, or the address of a proposal
 * @param log the address of the platform whose whole log is searched
 */
record VerifyOptions(
        String source,
        List<OwnReceipt> receipts,
        @Nullable SignedNote earlier,
        List<NoteKey> keys,
        List<NoteKey> witnesses,
        @Nullable String log) {
    static final String USAGE =
            """
            Usage: ./dao verify <archive | address of a proposal> [option...]
              --receipt <file>      checks that the ballot of this receipt counts
              --checkpoint <file>   checks that the log continues this earlier checkpoint, or that of this proof
              --key <key>           takes only this key for the checkpoint, instead of those in the archive
              --witness <key>       requires the cosignature of this witness
              --log <address>       searches the platform's whole log for entries that the archive leaves out
            With an address, the log is always searched. For a private space, put an access token in DAO_TOKEN.
            Exits with 0 if all holds, 1 after a discrepancy, 2 if it cannot check, and 3 if the vote is not logged.\
            """;

    private static final Set<String> NAMES =
            Set.of("--receipt", "--checkpoint", "--key", "--witness", "--log");

    static VerifyOptions parse(String[] arguments) throws CannotVerifyException {
        Map<String, List<String>> given = byName(arguments);
        if (given.getOrDefault("", List.of()).size() != 1) {
            throw new CannotVerifyException(
                    "Name one archive, or the address of one proposal.\n" + USAGE);
        }
        List<SignedNote> earlier = each(given, "--checkpoint", VerifyOptions::checkpoint);
        List<String> log = given.getOrDefault("--log", List.of());
        if (earlier.size() > 1 || log.size() > 1) {
            throw new CannotVerifyException("Give --checkpoint and --log only once.");
        }
        return new VerifyOptions(
                given.getOrDefault("", List.of()).getFirst(),
                each(given, "--receipt", VerifyOptions::receipt),
                earlier.isEmpty() ? null : earlier.getFirst(),
                each(given, "--key", VerifyOptions::key),
                each(given, "--witness", VerifyOptions::key),
                log.isEmpty() ? null : log.getFirst());
    }

    /** The values of each option; other words are under the empty name. */
    private static Map<String, List<String>> byName(String[] arguments)
            throws CannotVerifyException {
        Map<String, List<String>> given = new HashMap<>();
        Iterator<String> words = List.of(arguments).iterator();
        while (words.hasNext()) {
            String word = words.next();
            boolean isOption = word.startsWith("--");
            if (isOption && !(NAMES.contains(word) && words.hasNext())) {
                throw new CannotVerifyException(
                        word
                                + (NAMES.contains(word)
                                        ? " needs a value.\n"
                                        : " is not an option.\n")
                                + USAGE);
            }
            given.computeIfAbsent(isOption ? word : "", _ -> new ArrayList<>())
                    .add(isOption ? words.next() : word);
        }
        return given;
    }

    private interface Reader<T> {
        T read(String value) throws CannotVerifyException;
    }

    private static <T> List<T> each(Map<String, List<String>> given, String name, Reader<T> reader)
            throws CannotVerifyException {
        List<T> values = new ArrayList<>();
        for (String value : given.getOrDefault(name, List.of())) {
            values.add(reader.read(value));
        }
        return values;
    }

    private static OwnReceipt receipt(String file) throws CannotVerifyException {
        try {
            return OwnReceipt.parse(text(file));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new CannotVerifyException(file + " is no receipt: " + e.getMessage() + ".");
        }
    }

    private static SignedNote checkpoint(String file) throws CannotVerifyException {
        String text = text(file).strip() + "\n";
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

    /** Also as Windows saves it: with a byte order mark, in UTF-16, or with its line ends. */
    static String text(String file) throws CannotVerifyException {
        try {
            byte[] bytes = Files.readAllBytes(Path.of(file));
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
