package com.rechain.dao.tally.secret;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.archive.PublicData;
import com.rechain.dao.tally.secret.archive.PublicDataWriter;
import com.rechain.dao.tally.secret.group.DiscreteLog;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Scalars;
import com.rechain.dao.tally.secret.trustee.Ceremony;
import com.rechain.dao.tally.secret.trustee.Certificate;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import com.rechain.dao.tally.secret.trustee.Trustees;
import com.rechain.dao.tally.system.VotingSystem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A secret vote as a server and its trustees hold it, in memory. */
final class HeldElection {
    final SecretVote vote;
    final BigInteger serverKey = Scalars.random();
    final List<BigInteger> shares = new ArrayList<>();
    final String trustees;
    final Election election;
    final SortedMap<String, BigInteger> weights = new TreeMap<>();
    final List<String> ballots = new ArrayList<>();

    HeldElection(SystemName system, String rules, int options, boolean withTrustees) {
        vote = new SecretVote(UUID.randomUUID(), secret(system, rules).orElseThrow(), options);
        trustees = Trustees.write(serverKey, withTrustees ? twoOfThree() : null);
        election = vote.election("ab".repeat(32), Trustees.check(trustees).key());
    }

    static Parsed<Rules> secret(SystemName system, String rules) {
        return Rules.parseWithDefaults(
                system, ((ObjectNode) Messages.parse(rules)).put("secret", "belenios-3.3.0"));
    }

    Choice choice(String json) {
        return ((BallotCheck.Valid)
                        VotingSystem.of(vote.rules().system())
                                .check(Messages.parse(json), vote.options(), vote.rules()))
                .choice();
    }

    String cast(String choice, long weight) {
        return cast(vote.ticks(choice(choice)), weight);
    }

    String cast(List<List<Integer>> ticks, long weight) {
        Credential credential = Credential.of(Scalars.random().toByteArray());
        weights.put(credential.publicIn(election.uuid()).toString(), BigInteger.valueOf(weight));
        ballots.add(EncryptedBallot.encrypt(election, credential, ticks));
        return ballots.getLast();
    }

    EncryptedTally tally() {
        return ballots.stream()
                .map(EncryptedBallot::readChecked)
                .map(ballot -> EncryptedTally.of(ballot, weights.get(ballot.credential())))
                .reduce(EncryptedTally.empty(election), EncryptedTally::plus);
    }

    /** The partial decryptions of the server and of these seats. */
    SortedMap<Integer, String> parts(int... seats) {
        SortedMap<Integer, String> parts =
                new TreeMap<>(Map.of(1, PartialDecryption.make(election, tally(), serverKey)));
        for (int seat : seats) {
            parts.put(seat + 1, PartialDecryption.make(election, tally(), shares.get(seat - 1)));
        }
        return parts;
    }

    List<BigInteger> totals(int... seats) {
        Trustees all = Trustees.check(trustees);
        Map<Integer, PartialDecryption> checked = new HashMap<>();
        parts(seats)
                .forEach((owner, text) ->
                        checked.put(
                                owner,
                                PartialDecryption.check(
                                        election, tally(), all.keyOf(owner), text)));
        return all.decrypt(tally(), checked).stream()
                .map(new DiscreteLog(tally().cast().weight())::of)
                .toList();
    }

    PublicData check(EncryptedTally tally, Map<Integer, String> parts, List<BigInteger> totals)
            throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PublicDataWriter writer =
                new PublicDataWriter(bytes, Instant.EPOCH, election, trustees, weights);
        ballots.forEach(writer::ballot);
        writer.close(tally.text(election), tally.cast());
        parts.forEach(writer::decryption);
        writer.result(election, totals);
        return PublicData.check(() -> new ByteArrayInputStream(bytes.toByteArray()), _ -> {});
    }

    private String twoOfThree() {
        List<TrusteeSeed> seeds = Stream.generate(TrusteeSeed::random).limit(3).toList();
        Ceremony ceremony =
                Ceremony.of(
                        2,
                        IntStream.range(0, 3)
                                .mapToObj(i ->
                                        seeds.get(i).certificate(new Certificate.Seat(3, 2, i + 1)))
                                .toList());
        List<JsonNode> polynomials = seeds.stream().map(seed -> seed.polynomial(ceremony)).toList();
        List<JsonNode> sent =
                IntStream.range(0, 3)
                        .mapToObj(i -> seeds.get(i).share(ceremony, i + 1, polynomials))
                        .toList();
        for (int i = 0; i < 3; i++) {
            shares.add(seeds.get(i).open(sent.get(i).path("private_key").asText()));
        }
        return ceremony.parameters(polynomials, sent).toString();
    }
}
