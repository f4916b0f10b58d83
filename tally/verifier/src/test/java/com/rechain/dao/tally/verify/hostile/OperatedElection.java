package com.rechain.dao.tally.verify.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedBallot;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.SecretVote;
import com.rechain.dao.tally.secret.archive.PublicDataWriter;
import com.rechain.dao.tally.secret.group.DiscreteLog;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Scalars;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.ProvenKey;
import com.rechain.dao.tally.secret.trustee.Trustees;
import com.rechain.dao.tally.system.SealedDecision;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A secret vote in the hands of an operator. Here the operator even knows every share of the key.
 */
final class OperatedElection {
    final OperatedVote vote;
    final String trustees;
    final Election election;
    final String setup;

    /** The secret of each key in {@link #trustees}. */
    private final List<BigInteger> secrets;

    private final SecretVote secretVote;
    private final Map<UUID, String> encrypted = new HashMap<>();
    private final ByteArrayOutputStream publicData = new ByteArrayOutputStream();
    private PublicDataWriter writer;
    private EncryptedTally tally;

    /**
     * @param singles the keys that stand before the group; an honest server has one
     */
    OperatedElection(SignedLog log, String rules, KeyCeremony group, BigInteger... singles) {
        this(secretVote(log, rules), group, singles);
    }

    OperatedElection(OperatedVote unopened, KeyCeremony group, BigInteger... singles) {
        vote = unopened.open();
        secrets =
                Stream.concat(Stream.of(singles), IntStream.range(0, 3).mapToObj(group::share))
                        .toList();
        trustees =
                Stream.of(singles)
                        .map(key -> "[\"Single\"," + ProvenKey.of(key) + "],")
                        .collect(
                                Collectors.joining(
                                        "", "[", "[\"Pedersen\"," + group.parameters() + "]]"));
        secretVote = new SecretVote(vote.id, vote.rules, vote.choices.size());
        election = secretVote.election(vote.electorateRoot(), Trustees.check(trustees).key());
        setup = vote.append(setupOf(election.text()));
    }

    static OperatedVote secretVote(SignedLog log, String rules) {
        return new OperatedVote(
                log,
                ((ObjectNode) Messages.parse(rules)).put("secret", "belenios-3.3.0").toString());
    }

    VoteRecord setupOf(String electionText) {
        return new VoteRecord(VoteRecord.Kind.SECRET_SETUP, vote.id)
                .with("electionHash", Sha256.hex(electionText))
                .with("trusteesHash", Sha256.hex(trustees))
                .with("credentialsHash", Sha256.hex(credentials()))
                .withAll(
                        "trusteeIds",
                        Stream.of(OperatedVote.ADA, OperatedVote.BOB, OperatedVote.CEM)
                                .map(UUID::toString)
                                .toList());
    }

    /** The same election under a key whose secret the operator alone has. */
    String underOwnKey() {
        return secretVote.election(vote.electorateRoot(), Point.of(Scalars.random())).text();
    }

    static Credential credential(UUID voterId) {
        return Credential.of(Sha256.of(voterId.toString().getBytes(UTF_8)));
    }

    OperatedElection cast(UUID voterId, int option) {
        return cast(voterId, new Choice.Option(option));
    }

    OperatedElection cast(UUID voterId, Choice choice) {
        encrypted.put(
                voterId,
                EncryptedBallot.encrypt(election, credential(voterId), secretVote.ticks(choice)));
        vote.cast(voterId, EncryptedChoice.of(encrypted.get(voterId)).canonical());
        return this;
    }

    /** Adds up the ballots that the archive shows. */
    OperatedElection close() {
        SortedMap<String, BigInteger> weights = new TreeMap<>();
        vote.outsideUrn()
                .forEach(ballot -> weights.put(publicOf(ballot.voterId()), ballot.weight()));
        writer = new PublicDataWriter(publicData, OperatedVote.START, election, trustees, weights);
        tally = EncryptedTally.empty(election);
        vote.outsideUrn()
                .forEach(ballot -> {
                    UUID voterId = ballot.voterId();
                    writer.ballot(encrypted.get(voterId));
                    tally =
                            tally.plus(
                                    EncryptedTally.of(
                                            EncryptedBallot.readChecked(encrypted.get(voterId)),
                                            ballot.weight()));
                });
        vote.append(
                new VoteRecord(VoteRecord.Kind.SECRET_TALLY, vote.id)
                        .with("tallyHash", writer.close(tally.text(election), tally.cast())));
        return this;
    }

    OperatedElection decrypt() {
        Trustees all = Trustees.check(trustees);
        Map<Integer, PartialDecryption> parts = new HashMap<>();
        for (int owner = 1; owner < secrets.size(); owner++) {
            String part = PartialDecryption.make(election, tally, secrets.get(owner - 1));
            writer.decryption(owner, part);
            parts.put(owner, PartialDecryption.check(election, tally, all.keyOf(owner), part));
        }
        List<BigInteger> totals =
                all.decrypt(tally, parts).stream()
                        .map(new DiscreteLog(tally.cast().weight())::of)
                        .toList();
        writer.result(election, totals);
        vote.certify(vote.decide(secretVote.sums(totals, tally.cast())));
        return this;
    }

    /** Decides without decrypting, as if the vote had these rules. */
    OperatedElection seal(Rules rules) {
        vote.certify(
                SealedDecision.of(rules, OperatedVote.CHOICES.size(), tally.cast(), vote.eligible())
                        .orElseThrow());
        return this;
    }

    Map<String, String> files() {
        Map<String, String> files = vote.files();
        files.put(
                "replaced.jsonl", OperatedVote.lines(vote.replaced.stream().map(vote::receiptOf)));
        files.put("credentials.txt", credentials());
        files.put("election.bel", publicData.toString(UTF_8));
        return files;
    }

    private String credentials() {
        return OperatedVote.lines(
                vote.electorate.stream()
                        .map(voter -> voter.voterId() + " " + publicOf(voter.voterId())));
    }

    private String publicOf(UUID voterId) {
        return credential(voterId).publicIn(election.uuid()).toString();
    }
}
