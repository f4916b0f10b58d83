package com.rechain.dao.tally.secret.group;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A zero-knowledge OR proof: at least one of its claims is true, but it hides which.
 *
 * @param context the text that is hashed before the commitments
 */
public record Disjunction(String context, List<Claim> claims) {

    /**
     * The claim that the ciphertexts in a range add up to {@code value}.
     *
     * @param from the first index
     * @param to the index after the last
     */
    public record Claim(int from, int to, int value) {}

    /** The randomness and the plain value of a ciphertext. */
    public record Opening(BigInteger random, int value) {
        Opening plus(Opening other) {
            return new Opening(random.add(other.random), value + other.value);
        }
    }

    /**
     * Builds the proof. True and false claims take the same steps: a true claim's commitment does
     * not depend on its challenge, so that challenge can be chosen last.
     *
     * @param key multiplies the election's public key by a scalar
     */
    public List<Proof> prove(List<Opening> openings, Function<BigInteger, Point> key) {
        List<Opening> sums =
                claims.stream()
                        .map(claim ->
                                openings.subList(claim.from, claim.to).stream()
                                        .reduce(Opening::plus)
                                        .orElseThrow())
                        .toList();
        List<BigInteger> nonces = claims.stream().map(_ -> Scalars.random()).toList();
        List<BigInteger> challenges =
                new ArrayList<>(claims.stream().map(_ -> Scalars.random()).toList());
        StringJoiner commitments = new StringJoiner(",", context, "");
        int truth = 0;
        for (int i = 0; i < claims.size(); i++) {
            long error = (long) sums.get(i).value - claims.get(i).value;
            truth = error == 0 ? i : truth;
            Point shift = Point.of(challenges.get(i).multiply(BigInteger.valueOf(error)));
            commitments.add(Point.of(nonces.get(i)) + "," + key.apply(nonces.get(i)).plus(shift));
        }
        BigInteger missing =
                Scalars.hash(commitments.toString()).subtract(sum(challenges.stream()));
        challenges.set(truth, challenges.get(truth).add(missing).mod(Scalars.ORDER));
        return IntStream.range(0, claims.size())
                .mapToObj(i -> Proof.answer(challenges.get(i), nonces.get(i), sums.get(i).random))
                .toList();
    }

    public boolean isProvedBy(List<Proof> proofs, List<Ciphertext> ciphertexts, Point key) {
        if (proofs.size() != claims.size()) {
            return false;
        }
        StringJoiner commitments = new StringJoiner(",", context, "");
        // Claims about one sum share its points, which are quicker to multiply a second time.
        Map<List<Integer>, Ciphertext> sums = new HashMap<>();
        for (int i = 0; i < claims.size(); i++) {
            Claim claim = claims.get(i);
            Proof proof = proofs.get(i);
            Ciphertext sum =
                    sums.computeIfAbsent(
                            List.of(claim.from, claim.to),
                            _ ->
                                    ciphertexts.subList(claim.from, claim.to).stream()
                                            .reduce(Ciphertext::plus)
                                            .orElseThrow());
            Point second =
                    Point.sumOf(
                            key.term(proof.response()),
                            sum.beta().term(proof.challenge()),
                            Point.BASE.term(
                                    proof.challenge().multiply(BigInteger.valueOf(-claim.value))));
            commitments.add(proof.commitment(sum.alpha()) + "," + second);
        }
        return Scalars.hash(commitments.toString())
                .equals(sum(proofs.stream().map(Proof::challenge)));
    }

    private static BigInteger sum(Stream<BigInteger> numbers) {
        return numbers.reduce(BigInteger.ZERO, BigInteger::add).mod(Scalars.ORDER);
    }
}
