package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.SpaceTrustees;
import com.rechain.dao.tally.verify.check.Findings;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * {@code ./dao secret open}: sends a trustee's partial decryption of a secret vote's totals. The
 * vote must have ended, belong to the trustee's group, be logged under the known key, and not have
 * been decrypted with other totals before.
 */
final class TrusteeOpenCommand {
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

    /** Trustees have 14 days to decrypt a result; one more day allows for a wrong clock. */
    private static final Duration OPEN_WITHIN = Duration.ofDays(15);

    /** The extra time that a vote can wait for its paper ballots. */
    private static final Duration PAPER_WITHIN = Duration.ofDays(14);

    private final VerifyOptions options;
    private final PlatformClient platform;
    private final UUID proposalId;
    private final String accessToken;
    private final SecretMain.Device device;
    private final Findings findings;

    TrusteeOpenCommand(
            VerifyOptions options, String accessToken, SecretMain.Device device, Findings findings)
            throws CannotVerifyException {
        this.options = options;
        platform = PlatformClient.of(options.source());
        proposalId = PlatformClient.proposalIn(options.source());
        this.accessToken = accessToken;
        this.device = device;
        this.findings = findings;
    }

    /**
     * @param expected the number of ballots, if the trustee has named it
     */
    String run(RecoverySheet sheet, Optional<String> expected)
            throws CannotVerifyException, IOException, InterruptedException {
        String encrypted =
                platform.call(proposalId, "/secret/share", accessToken, null)
                        .path("share")
                        .asText();
        BigInteger share = sheet.seed().open(encrypted);
        Verification.EncryptedTotals sealed =
                VerifyMain.verify(options, PlatformClient.ENCRYPTED_ARCHIVE, accessToken, findings)
                        .sealed()
                        .filter(_ -> findings.discrepancies() == 0)
                        .orElseThrow(() -> refusal("the checks have failed"));
        PublicData data = sealed.data();
        SpaceTrustees group =
                sealed.group()
                        .filter(found ->
                                sheet.seed().isIn(found) && found.keys().contains(Point.of(share)))
                        .orElseThrow(() -> refusal("this code is of no trustee of this vote"));
        TrusteeStateFile memory = TrusteeStateFile.of(device.memory(), sheet);
        require(
                memory.group().orElse(group.fingerprint()).equals(group.fingerprint()),
                "the vote has other trustees than the group that you know");
        Fingerprint known =
                memory.logKey().or(() -> sheet.seed().logKey(encrypted)).orElse(sealed.logKey());
        require(
                known.equals(sealed.logKey()) || !options.keys().isEmpty(),
                "the log is signed by another key than %s, which you know. If the operator has announced a new key to all, give it with --key"
                        .formatted(known));
        require(
                !sealed.reliesOnFormat1() || sheet.seed().logKey(encrypted).isEmpty(),
                "the vote has the log's first format, and your group was made after that");
        checkTime(
                sealed.vote().frame().endsAt(),
                sealed.vote().rules().allowsPaper() ? OPEN_WITHIN.plus(PAPER_WITHIN) : OPEN_WITHIN);
        require(
                sealed.mayBeOpened(),
                "too few have voted, so the rules decide this vote without it");
        require(
                !memory.hasOpenedOther(proposalId, data.tallyHash()),
                "you have opened other totals of this vote before");
        String ballots = String.format(Locale.ROOT, "%,d", data.counted().size());
        require(
                expected.map(number -> number.equals(Integer.toString(data.counted().size())))
                        .orElseGet(() -> askToOpen(ballots, memory)),
                "you have not confirmed that the vote has " + ballots + " ballots");
        memory.remember(group.fingerprint(), sealed.logKey(), proposalId, data.tallyHash());
        platform.call(
                proposalId,
                "/secret/decryption",
                accessToken,
                Messages.object()
                        .put(
                                "decryption",
                                PartialDecryption.make(data.election(), data.tally(), share)));
        return "Your part for the totals of " + ballots + " ballots is sent.";
    }

    private boolean askToOpen(String ballots, TrusteeStateFile memory) {
        String warning =
                memory.isNew()
                        ? " This computer cannot know if you have opened this vote elsewhere; if so, do not."
                        : "";
        return device.person().test("Open the totals of " + ballots + " ballots?" + warning);
    }

    private void checkTime(Instant end, Duration within) throws CannotVerifyException {
        Instant now = device.clock().instant();
        require(
                !now.plus(MAX_CLOCK_SKEW).isBefore(end),
                "by the clock of this computer the vote runs until " + end);
        require(now.isBefore(end.plus(within)), "the vote ended more than 14 days ago");
        findings.note("The vote ended at %s.", end);
    }

    private static void require(boolean holds, String otherwise) throws CannotVerifyException {
        if (!holds) {
            throw refusal(otherwise);
        }
    }

    private static CannotVerifyException refusal(String why) {
        return new CannotVerifyException("Nothing was decrypted, because " + why + ".");
    }
}
