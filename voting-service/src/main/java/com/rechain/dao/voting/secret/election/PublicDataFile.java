package com.rechain.dao.voting.secret.election;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.WeightedSum;
import com.rechain.dao.tally.secret.archive.PublicDataWriter;
import com.rechain.dao.voting.box.Box;
import java.io.OutputStream;
import java.math.BigInteger;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Adds up the encrypted ballots of a closed secret vote, and writes its public data in the format
 * of the Belenios voting system ({@code election.bel}).
 */
public record PublicDataFile(Box box, SecretElection stored, Reads reads) {
    /** A validated ballot is compact JSON, with its credential within this many characters. */
    private static final int CREDENTIAL_WITHIN_CHARS = 256;

    private static final Pattern CREDENTIAL = Pattern.compile("\"credential\":\"([0-9a-f]{64})\"");

    /** Runs each query separately, so that no connection is held in between. */
    public interface Reads {
        <T> T read(SqlFunction<Connection, T> query);
    }

    /**
     * The encrypted totals.
     *
     * @param hash covers the totals and all ballots
     */
    public record EncryptedTotals(String tally, String hash) {}

    /** Adds the ballots up. Their proofs were checked when they were cast. */
    public EncryptedTotals addUp() {
        Election election = Election.parse(stored.election());
        PublicDataWriter writer =
                begin(OutputStream.nullOutputStream(), election, new ArrayList<>());
        WeightedSum sum = new WeightedSum(election);
        for (SecretBallotRows.WeightedEncryptedBallot ballot :
                (Iterable<SecretBallotRows.WeightedEncryptedBallot>)
                        ballots(Integer.MAX_VALUE)::iterator) {
            writer.ballot(ballot.text());
            sum.add(EncryptedBallot.readChecked(ballot.text()), ballot.weight());
        }
        EncryptedTally tally = sum.tally();
        String text = tally.text(election);
        return new EncryptedTotals(text, writer.close(text, tally.cast()));
    }

    /** Writes the file, once the ballots are added up. Decryptions appear only with the result. */
    public void write(OutputStream out) {
        Election election = Election.parse(stored.election());
        List<Count> counts = new ArrayList<>();
        PublicDataWriter writer = begin(out, election, counts);
        ballots(Integer.MAX_VALUE).forEach(ballot -> writer.ballot(ballot.text()));
        writer.close(
                Objects.requireNonNull(stored.tally()),
                counts.stream().reduce(Count.ZERO, Count::plus));
        List<BigInteger> totals = stored.totals();
        if (totals != null) {
            reads.read(connection -> SecretElectionRows.decryptions(connection, box.proposalId()))
                    .forEach(writer::decryption);
            writer.result(election, totals);
        }
    }

    /** Starts the file with the counted ballots' credentials and their final weights. */
    private PublicDataWriter begin(OutputStream out, Election election, List<Count> counts) {
        SortedMap<String, BigInteger> weights = new TreeMap<>();
        ballots(CREDENTIAL_WITHIN_CHARS)
                .forEach(ballot -> {
                    Matcher credential = CREDENTIAL.matcher(ballot.text());
                    weights.put(credential.find() ? credential.group(1) : "", ballot.weight());
                    counts.add(Count.ofOne(ballot.weight()));
                });
        return new PublicDataWriter(out, box.startsAt(), election, stored.trustees(), weights);
    }

    private Stream<SecretBallotRows.WeightedEncryptedBallot> ballots(int length) {
        return Stream.iterate(
                        page(Ids.BEFORE_ALL, length),
                        page -> !page.isEmpty(),
                        page ->
                                page.size() < SecretBallotRows.PAGE
                                        ? List.of()
                                        : page(page.getLast().voterId(), length))
                .flatMap(List::stream);
    }

    private List<SecretBallotRows.WeightedEncryptedBallot> page(UUID after, int length) {
        return reads.read(connection ->
                SecretBallotRows.counted(connection, box.proposalId(), after, length));
    }
}
