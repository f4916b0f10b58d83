package com.rechain.dao.tally.power;

import com.rechain.dao.tally.json.Sha256;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * Divides weight between delegates in whole units, by the largest remainder method. Every part is
 * rounded down first. The remaining units go to the parts that lost most by rounding, one to each.
 * Equal remainders are ordered by the SHA-256 of the owner's id followed by the delegate's id, so
 * that no delegate has an advantage if many members divide their weight in the same way.
 */
public final class Apportionment {
    private static final BigInteger WHOLE = BigInteger.valueOf(Delegation.WHOLE);

    private Apportionment() {}

    /** A delegate's rounding remainder, and the hash that breaks ties between equal remainders. */
    private record RoundingRemainder(int index, BigInteger remainder, byte[] tieBreakHash) {
        private static final Comparator<RoundingRemainder> ORDER =
                Comparator.comparing(RoundingRemainder::remainder)
                        .reversed()
                        .thenComparing(RoundingRemainder::tieBreakHash, Arrays::compareUnsigned);
    }

    /**
     * The weight that each delegation of {@code given} passes on, in that order. The share that is
     * not delegated takes part in the rounding too, but comes last among equal remainders: if half
     * of a weight of 1 is delegated, the delegate gets it.
     *
     * @param ownerId the owner of the weight; this is not the delegator if the weight was passed on
     *     before
     * @param given the delegations of one delegator; together at most the whole
     */
    public static List<BigInteger> parts(UUID ownerId, BigInteger weight, List<Delegation> given) {
        List<BigInteger> shares =
                given.stream().map(edge -> BigInteger.valueOf(edge.basisPoints())).toList();
        List<UUID> delegates = given.stream().map(Delegation::delegateId).toList();
        return divide(weight, WHOLE, shares, i -> lot(ownerId, delegates.get(i)));
    }

    /** Scales down the flows to one delegate, so that their sum is {@code most}. */
    static List<Flow> reduced(List<Flow> flows, BigInteger most) {
        List<BigInteger> amounts = flows.stream().map(Flow::amount).toList();
        List<BigInteger> less =
                divide(
                        most,
                        sum(amounts),
                        amounts,
                        i -> lot(flows.get(i).ownerId(), flows.get(i).targetId()));
        List<Flow> reduced = new ArrayList<>();
        for (int i = 0; i < flows.size(); i++) {
            reduced.add(flows.get(i).reducedTo(less.get(i)));
        }
        return reduced;
    }

    /**
     * Divides {@code total} by {@code shares} of {@code whole}.
     *
     * @param tieBreakHashes gives, by index, the order of parts with the same remainder
     */
    private static List<BigInteger> divide(
            BigInteger total,
            BigInteger whole,
            List<BigInteger> shares,
            IntFunction<byte[]> tieBreakHashes) {
        List<BigInteger> parts = new ArrayList<>();
        List<RoundingRemainder> claims = new ArrayList<>();
        for (int i = 0; i < shares.size(); i++) {
            BigInteger[] part = total.multiply(shares.get(i)).divideAndRemainder(whole);
            parts.add(part[0]);
            if (part[1].signum() > 0) {
                claims.add(new RoundingRemainder(i, part[1], tieBreakHashes.apply(i)));
            }
        }
        BigInteger notGiven = whole.subtract(sum(shares));
        for (RoundingRemainder claim :
                winners(claims, total.multiply(notGiven).mod(whole), whole)) {
            parts.set(claim.index(), parts.get(claim.index()).add(BigInteger.ONE));
        }
        return parts;
    }

    /**
     * The claims that get one of the remaining units.
     *
     * @param kept the remainder of the share that is not delegated
     */
    private static List<RoundingRemainder> winners(
            List<RoundingRemainder> claims, BigInteger kept, BigInteger whole) {
        BigInteger lost = sum(claims.stream().map(RoundingRemainder::remainder).toList()).add(kept);
        int left = lost.divide(whole).intValueExact();
        List<RoundingRemainder> ranked = claims.stream().sorted(RoundingRemainder.ORDER).toList();
        boolean keepsOne = left > 0 && kept.compareTo(ranked.get(left - 1).remainder()) > 0;
        return ranked.subList(0, keepsOne ? left - 1 : left);
    }

    private static BigInteger sum(List<BigInteger> numbers) {
        return numbers.stream().reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static byte[] lot(UUID ownerId, UUID delegateId) {
        return Sha256.of(bytes(ownerId), bytes(delegateId));
    }

    private static byte[] bytes(UUID id) {
        return ByteBuffer.allocate(16)
                .putLong(id.getMostSignificantBits())
                .putLong(id.getLeastSignificantBits())
                .array();
    }
}
