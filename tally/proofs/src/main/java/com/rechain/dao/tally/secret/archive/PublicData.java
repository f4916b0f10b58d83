package com.rechain.dao.tally.secret.archive;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Scalars;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.SpaceTrustees;
import com.rechain.dao.tally.secret.trustee.Trustees;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The verified contents of a Belenios archive ({@code .bel}): every key, ballot, sum and decryption
 * in it was checked.
 *
 * @param counted the ballots that count, by their hashes
 * @param tallyHash the hash of the event with the encrypted tally, which covers all before it
 * @param totals one for each ciphertext of a ballot; null before the result
 */
public record PublicData(
        Election election,
        Trustees trustees,
        String trusteesHash,
        Map<String, Counted> counted,
        EncryptedTally tally,
        String tallyHash,
        @Nullable List<BigInteger> totals) {

    /** A ballot that counts. */
    public record Counted(String credential, BigInteger weight) {}

    /** Opens the file, each time from its beginning. */
    public interface Source {
        InputStream open() throws IOException;
    }

    /**
     * @param progress receives the number of ballots checked so far
     * @throws BrokenException at the first error
     */
    public static PublicData check(Source source, LongConsumer progress) throws IOException {
        try (InputStream first = source.open();
                InputStream second = source.open()) {
            BeleniosEventReader events = new BeleniosEventReader(second);
            BeleniosEventReader.Event setup = events.take("Setup");
            Election election = Election.parse(setup.referencedFile("election"));
            Trustees trustees = Trustees.check(setup.referencedFile("trustees"));
            BrokenException.unless(
                    trustees.key().equals(election.key()),
                    "the key of the election is not that of its trustees");
            EncryptedBallotBox box =
                    new EncryptedBallotBox(
                            election,
                            setup.referencedFile("credentials"),
                            EncryptedBallotBox.lastBallotHashes(new BeleniosEventReader(first)));
            box.verifyAndAddBallots(events, progress);
            String tallyHash = checkTally(events, election, box.tally());
            return new PublicData(
                    election,
                    trustees,
                    Sha256.hex(setup.referencedFile("trustees")),
                    box.counted(),
                    box.tally(),
                    tallyHash,
                    checkResult(events, election, trustees, box.tally()));
        }
    }

    /**
     * The trustees of the space; empty if the server alone holds the key.
     *
     * @param source the file that this was read from
     * @throws BrokenException unless the trustees are the server and at most one group
     */
    public Optional<SpaceTrustees> spaceTrustees(Source source) throws IOException {
        try (InputStream file = source.open()) {
            String text = new BeleniosEventReader(file).take("Setup").referencedFile("trustees");
            BrokenException.unless(
                    Sha256.hex(text).equals(trusteesHash),
                    "the file has changed while it was read");
            return SpaceTrustees.among(trustees, text);
        }
    }

    private static String checkTally(
            BeleniosEventReader events, Election election, EncryptedTally tally)
            throws IOException {
        events.take("EndBallots");
        BeleniosEventReader.Event event = events.take("EncryptedTally");
        JsonNode size = Messages.parse(event.payload());
        BrokenException.unless(
                event.referencedFile("encrypted_tally").equals(tally.text(election))
                        && size.path("num_tallied").asLong(-1) == tally.cast().ballots()
                        && size.path("total_weight")
                                .asText()
                                .equals(tally.cast().weight().toString()),
                "the encrypted totals are not the sum of the ballots");
        return event.hash();
    }

    private static @Nullable List<BigInteger> checkResult(
            BeleniosEventReader events, Election election, Trustees trustees, EncryptedTally tally)
            throws IOException {
        Map<Integer, PartialDecryption> parts = new HashMap<>();
        while (events.isAt("PartialDecryption")) {
            BeleniosEventReader.Event event = events.take("PartialDecryption");
            int owner = Messages.number(Messages.parse(event.payload()).path("owner"));
            parts.put(
                    owner,
                    PartialDecryption.check(
                            election,
                            tally,
                            trustees.keyOf(owner),
                            event.referencedFile("payload")));
        }
        if (events.isAtEnd()) {
            return null;
        }
        List<BigInteger> totals =
                election.flatten(
                        Messages.parse(events.take("Result").payload()).path("result"),
                        total -> Scalars.parse(total.asText()));
        BrokenException.unless(
                totals.stream().map(Point::of).toList().equals(trustees.decrypt(tally, parts)),
                "a total is not the one that the trustees have decrypted");
        BrokenException.unless(events.isAtEnd(), "an event follows the result");
        return totals;
    }
}
