package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.note.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A local file that stores a trustee's group ({@code g}), the log's key ({@code k}), and the totals
 * already decrypted ({@code o}). Each "fact" is that letter and hexadecimal digits, as on the
 * recovery sheet; a later fact overrides an earlier one. No fact is secret.
 */
final class TrusteeStateFile {
    private final Path file;
    private final List<String> facts;

    private TrusteeStateFile(Path file, List<String> facts) {
        this.file = file;
        this.facts = facts;
    }

    static TrusteeStateFile of(Path folder, RecoverySheet sheet) throws IOException {
        Path file = folder.resolve(Sha256.hex("memory|" + sheet.seed().text()) + ".txt");
        List<String> facts = new ArrayList<>(sheet.facts());
        if (Files.exists(file)) {
            facts.addAll(Files.readAllLines(file));
        }
        return new TrusteeStateFile(file, facts);
    }

    /** Whether this computer has never opened a vote with this code. */
    boolean isNew() {
        return Files.notExists(file);
    }

    Optional<Fingerprint> group() {
        return last("g");
    }

    Optional<Fingerprint> logKey() {
        return last("k");
    }

    boolean hasOpenedOther(UUID proposalId, String tallyHash) {
        return facts.stream()
                .anyMatch(fact ->
                        fact.startsWith(opened(proposalId))
                                && !fact.equals(opened(proposalId, tallyHash)));
    }

    /** Appends the facts to the file. It must succeed before a decryption is sent. */
    void remember(Fingerprint group, Fingerprint logKey, UUID proposalId, String tallyHash)
            throws CannotVerifyException {
        try {
            Files.createDirectories(file.getParent());
            Files.write(
                    file,
                    List.of(
                            "g" + group.digits(),
                            "k" + logKey.digits(),
                            opened(proposalId, tallyHash)),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND,
                    StandardOpenOption.SYNC);
        } catch (IOException _) {
            throw new CannotVerifyException(
                    "Nothing was decrypted, because "
                            + file
                            + " cannot be written. Set XDG_STATE_HOME to a folder that can.");
        }
    }

    private Optional<Fingerprint> last(String letter) {
        return facts.reversed().stream()
                .filter(fact -> fact.startsWith(letter))
                .findFirst()
                .flatMap(fact -> Fingerprint.parse(fact.substring(1)));
    }

    private static String opened(UUID proposalId) {
        return "o" + proposalId.toString().substring(28);
    }

    private static String opened(UUID proposalId, String tallyHash) {
        return opened(proposalId) + tallyHash.substring(0, 32);
    }
}
