package com.rechain.dao.tally.secret;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Ciphertext;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Proof;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Creates and verifies Belenios ballots, and holds the parts that counting needs.
 *
 * @param credential the public credential that has signed it
 * @param choices the ciphertexts of all questions
 */
public record EncryptedBallot(String credential, List<Ciphertext> choices) {

    /**
     * Encrypts and signs a ballot. If the ticks break the rules, its proofs will not verify.
     *
     * @param ticks a 0 or 1 for each ciphertext of each question
     */
    public static String encrypt(
            Election election, Credential credential, List<List<Integer>> ticks) {
        BigInteger secret = credential.secretIn(election.uuid());
        Point signer = Point.of(secret);
        List<EncryptedAnswer> answers =
                IntStream.range(0, ticks.size())
                        .mapToObj(i ->
                                EncryptedAnswer.of(
                                        election,
                                        voter(election, signer),
                                        election.questions().get(i),
                                        ticks.get(i)))
                        .toList();
        ObjectNode unsigned = unsigned(election, signer, answers);
        String hash = Messages.fingerprint(unsigned.toString());
        return signed(unsigned, hash, Proof.sign(secret, "sig|" + hash + "|"));
    }

    /**
     * Checks the form, the signature and every proof. This takes about 2 ms for each ciphertext.
     *
     * @throws BrokenException if one of them is wrong
     */
    public static EncryptedBallot check(Election election, String text) {
        JsonNode json = Messages.parse(text);
        BrokenException.unless(
                json.path("election_hash").asText().equals(election.fingerprint()),
                "the ballot is for another election");
        Point signer = Messages.point(json.path("credential"));
        List<Question> questions = election.questions();
        List<EncryptedAnswer> answers =
                IntStream.range(0, questions.size())
                        .mapToObj(i ->
                                EncryptedAnswer.read(
                                        questions.get(i), json.path("answers").path(i)))
                        .toList();
        ObjectNode unsigned = unsigned(election, signer, answers);
        String hash = Messages.fingerprint(unsigned.toString());
        Proof signature = Proof.read(json.at("/signature/proof"));
        BrokenException.unless(
                signed(unsigned, hash, signature).equals(text)
                        && signature.isSignedBy(signer, "sig|" + hash + "|"),
                "the ballot is not as its credential has signed it");
        BrokenException.unless(
                answers.stream()
                        .allMatch(answer -> answer.isProved(election, voter(election, signer))),
                "a proof of the ballot is false");
        return new EncryptedBallot(
                signer.toString(),
                answers.stream().flatMap(answer -> answer.choices().stream()).toList());
    }

    /** Reads a ballot that {@link #check} has accepted before. */
    public static EncryptedBallot readChecked(String text) {
        JsonNode json = Messages.parse(text);
        return new EncryptedBallot(
                Messages.text(json.path("credential")),
                json.path("answers")
                        .valueStream()
                        .flatMap(answer -> answer.path("choices").valueStream())
                        .map(choice -> Ciphertext.read(choice, Point::parseChecked))
                        .toList());
    }

    /** The credential that a ballot names, before anything is checked. */
    public static String credentialOf(String text) {
        return Messages.text(Messages.parse(text).path("credential"));
    }

    private static String voter(Election election, Point signer) {
        return election.fingerprint() + "|" + signer;
    }

    private static ObjectNode unsigned(
            Election election, Point signer, List<EncryptedAnswer> answers) {
        return Messages.object()
                .put("election_uuid", election.uuid())
                .put("election_hash", election.fingerprint())
                .put("credential", signer.toString())
                .set("answers", Messages.array(answers, EncryptedAnswer::toJson));
    }

    private static String signed(ObjectNode ballot, String hash, Proof signature) {
        ballot.putObject("signature").put("hash", hash).set("proof", signature.toJson());
        return ballot.toString();
    }
}
