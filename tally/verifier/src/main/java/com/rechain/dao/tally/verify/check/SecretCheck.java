package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.ballot.Sums;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.SecretVote;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.trustee.SpaceTrustees;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks a secret vote's encrypted ballots and their decryption, and that they are exactly the
 * ballots and weights that the log and the electorate give.
 */
public final class SecretCheck {
    private final ShownVote vote;
    private final Findings findings;
    private final Map<UUID, String> credentials = new HashMap<>();
    private final Map<String, PublicData.Counted> unclaimed = new HashMap<>();
    private @Nullable PublicData data;
    private Optional<SpaceTrustees> group = Optional.empty();

    private SecretCheck(ShownVote vote, Findings findings) {
        this.vote = vote;
        this.findings = findings;
    }

    public static SecretCheck run(
            Archive archive, ShownVote vote, RecordCheck records, Findings findings) {
        SecretCheck check = new SecretCheck(vote, findings);
        check.readCredentials(archive, records);
        read(() -> archive.open(ArchiveFile.PUBLIC_DATA), findings)
                .ifPresent(data -> check.compare(data, archive, records));
        return check;
    }

    /** Empty, with a discrepancy, if anything in the public data is wrong. */
    public static Optional<PublicData> read(PublicData.Source source, Findings findings) {
        try {
            return Optional.of(
                    PublicData.check(
                            source, done -> findings.progress("  %,d encrypted ballots", done)));
        } catch (BrokenException e) {
            findings.add(
                    "The encrypted election is not valid: %s.", String.valueOf(e.getMessage()));
            return Optional.empty();
        } catch (IOException e) {
            throw new Archive.UnreadableException(ArchiveFile.PUBLIC_DATA.path(), e);
        }
    }

    public Optional<PublicData> data() {
        return Optional.ofNullable(data);
    }

    /** Empty if the server alone holds the key, or the list of trustees is not valid. */
    public Optional<SpaceTrustees> group() {
        return group;
    }

    /** Checks a counted ballot's credential and weight against its encrypted ballot. */
    void checkCountedBallot(UUID voterId, JsonNode choice, BigInteger weight) {
        PublicData.Counted counted = unclaimed.remove(choice.path(EncryptedChoice.FIELD).asText());
        if (data == null) {
            return;
        }
        if (counted == null) {
            findings.add(
                    "The ballot of %s is not among the encrypted ballots, or is a copy of another.",
                    voterId);
            return;
        }
        findings.require(
                counted.credential().equals(credentials.get(voterId)),
                "The ballot of %s is signed with another voter's credential.",
                voterId);
        findings.require(
                counted.weight().equals(weight),
                "The ballot of %s is added with the weight %s; the electorate gives it %s.",
                voterId,
                counted.weight(),
                weight);
    }

    /**
     * Call it after all {@link #checkCountedBallot} calls. Returns the decrypted sums, if there are
     * any.
     */
    Optional<Sums> finish() {
        findings.require(
                unclaimed.isEmpty(),
                "%d encrypted ballots are added that no voter has in the log.",
                unclaimed.size());
        PublicData checked = data;
        if (checked == null || !vote.hasResult()) {
            return Optional.empty();
        }
        return Optional.ofNullable(checked.totals())
                .map(totals -> secretVote().sums(totals, checked.tally().cast()));
    }

    private void readCredentials(Archive archive, RecordCheck records) {
        archive.eachLine(
                ArchiveFile.CREDENTIALS,
                line ->
                        credentials.put(
                                UUID.fromString(line.replaceFirst(" .*", "")),
                                line.replaceFirst(".* ", "")));
        for (RecordCheck.Logged admitted : records.all(VoteRecord.Kind.INVITEE_ADMITTED)) {
            credentials.put(
                    Fields.id(admitted.fields(), "voterId"),
                    credentials.getOrDefault(Fields.id(admitted.fields(), "inviteeId"), ""));
        }
    }

    private void compare(PublicData read, Archive archive, RecordCheck records) {
        Election election = read.election();
        String root = Fields.json(vote.document()).path("electorateRoot").asText();
        if (!findings.require(
                secretVote().election(root, election.key()).text().equals(election.text()),
                "The encrypted election is not the one of these rules and this electorate.")) {
            return;
        }
        data = read;
        unclaimed.putAll(read.counted());
        records.only(VoteRecord.Kind.SECRET_SETUP)
                .ifPresent(setup -> {
                    records.compare(
                            setup,
                            "electionHash",
                            Sha256.hex(election.text()),
                            "key of the election");
                    records.compare(setup, "trusteesHash", read.trusteesHash(), "list of trustees");
                    records.compare(
                            setup,
                            "credentialsHash",
                            archive.read(ArchiveFile.CREDENTIALS, Sha256::hex),
                            "list of credentials");
                });
        records.only(VoteRecord.Kind.SECRET_TALLY)
                .ifPresent(tally ->
                        records.compare(
                                tally, "tallyHash", read.tallyHash(), "set of encrypted ballots"));
        checkKeyHolders(read, archive, records);
    }

    private void checkKeyHolders(PublicData read, Archive archive, RecordCheck records) {
        try {
            group = read.spaceTrustees(() -> archive.open(ArchiveFile.PUBLIC_DATA));
            JsonNode ids = records.field(VoteRecord.Kind.SECRET_SETUP, "trusteeIds");
            findings.require(
                    ids.size() == group.map(found -> found.keys().size()).orElse(0),
                    "The log names other trustees than those who hold the key.");
            group.ifPresentOrElse(
                    found ->
                            findings.note(
                                    "The ballots are secret. The key needs the server and %d of %d trustees, whose group is %s.",
                                    found.threshold(), found.keys().size(), found.fingerprint()),
                    () -> findings.note("The ballots are secret. The server alone held the key."));
        } catch (BrokenException e) {
            findings.add(
                    "The encrypted election is not valid: %s.", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new Archive.UnreadableException(ArchiveFile.PUBLIC_DATA.path(), e);
        }
    }

    private SecretVote secretVote() {
        return new SecretVote(vote.id(), vote.rules(), vote.frame().choices().size());
    }
}
