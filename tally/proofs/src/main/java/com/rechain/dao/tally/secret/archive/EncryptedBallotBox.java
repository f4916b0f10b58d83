package com.rechain.dao.tally.secret.archive;

import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/**
 * Verifies the encrypted ballots of a Belenios archive in parallel, and sums the last ballot of
 * each credential.
 */
final class EncryptedBallotBox {
    private static final int BATCH_SIZE = 512;

    private final Election election;
    private final Map<String, BigInteger> weights = new HashMap<>();
    private final Map<String, String> lastOf;
    private final Map<String, PublicData.Counted> counted = new ConcurrentHashMap<>();
    private EncryptedTally tally;

    /**
     * @param lastOf the hash of each credential's last ballot
     */
    EncryptedBallotBox(Election election, String credentials, Map<String, String> lastOf) {
        this.election = election;
        this.lastOf = lastOf;
        tally = EncryptedTally.empty(election);
        for (String line : Messages.list(Messages.parse(credentials), Messages::text)) {
            BrokenException.unless(
                    line.matches("[0-9a-f]{64}(,[0-9]{1,12})?"),
                    "a credential or its weight has the wrong form");
            BigInteger weight =
                    line.length() == 64 ? BigInteger.ONE : new BigInteger(line.substring(65));
            BrokenException.unless(
                    weights.put(line.substring(0, 64), weight) == null,
                    "a credential is listed twice");
        }
    }

    /** Maps each credential to the hash of its last ballot, without checking proofs. */
    static Map<String, String> lastBallotHashes(BeleniosEventReader events) throws IOException {
        Map<String, String> last = new HashMap<>();
        Set<String> seen = new HashSet<>();
        events.take("Setup");
        while (events.isAt("Ballot")) {
            BeleniosEventReader.Event ballot = events.take("Ballot");
            BrokenException.unless(seen.add(ballot.payloadHash()), "a ballot was copied");
            last.put(EncryptedBallot.credentialOf(ballot.payload()), ballot.payloadHash());
        }
        return last;
    }

    void verifyAndAddBallots(BeleniosEventReader events, LongConsumer progress) throws IOException {
        long done = 0;
        while (events.isAt("Ballot")) {
            List<BeleniosEventReader.Event> batch = new ArrayList<>();
            while (batch.size() < BATCH_SIZE && events.isAt("Ballot")) {
                batch.add(events.take("Ballot"));
            }
            tally =
                    batch.parallelStream()
                            .map(this::check)
                            .reduce(EncryptedTally::plus)
                            .map(tally::plus)
                            .orElseThrow();
            done += batch.size();
            progress.accept(done);
        }
    }

    EncryptedTally tally() {
        return tally;
    }

    Map<String, PublicData.Counted> counted() {
        return counted;
    }

    private EncryptedTally check(BeleniosEventReader.Event event) {
        EncryptedBallot ballot = EncryptedBallot.check(election, event.payload());
        BigInteger weight = weights.get(ballot.credential());
        if (weight == null) {
            throw new BrokenException("a ballot has a credential that is not listed");
        }
        if (!event.payloadHash().equals(lastOf.get(ballot.credential()))) {
            return EncryptedTally.empty(election);
        }
        counted.put(event.payloadHash(), new PublicData.Counted(ballot.credential(), weight));
        return EncryptedTally.of(ballot, weight);
    }
}
