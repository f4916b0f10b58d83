package com.rechain.dao.tally.power;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class ApportionmentTest {
    private static final UUID OWNER = new UUID(0, 1);
    private static final BigInteger WHOLE = BigInteger.valueOf(Delegation.WHOLE);

    @Test
    void aWeightOfOneIsDelegatedIfAtLeastHalfOfItIs() {
        assertThat(sum(parts(OWNER, 1, 5_000, 5_000))).isEqualTo(1);
        assertThat(sum(parts(OWNER, 1, 3_333, 3_333, 3_333))).isEqualTo(1);
        assertThat(sum(parts(OWNER, 1, 5_000))).isEqualTo(1);
        assertThat(sum(parts(OWNER, 1, 4_999))).isZero();
        assertThat(sum(parts(OWNER, 0, 10_000))).isZero();
    }

    @Test
    void remainingUnitsGoToTheLargestRemainders() {
        assertThat(parts(OWNER, 10, 3_333, 6_667)).isEqualTo(numbers(3, 7));
        assertThat(parts(OWNER, 101, 3_333, 3_334)).isEqualTo(numbers(34, 34));
        assertThat(parts(OWNER, 7, 2_000, 3_000, 5_000)).isEqualTo(numbers(1, 2, 4));
    }

    @Test
    void noDelegateIsFavouredWhenManyDivideAlike() {
        BigInteger first =
                IntStream.rangeClosed(1, 1_000)
                        .mapToObj(i -> parts(new UUID(1, i), 1, 5_000, 5_000).getFirst())
                        .reduce(BigInteger.ZERO, BigInteger::add);

        assertThat(first.intValueExact()).isBetween(400, 600);
    }

    @Property(tries = 500)
    void everyPartIsLessThanOneAwayFromItsShare(@ForAll long seed) {
        Random random = new Random(seed);
        BigInteger weight = new BigInteger(random.nextInt(126), random);
        List<Delegation> given = given(random);

        List<BigInteger> parts = Apportionment.parts(OWNER, weight, given);

        BigInteger shares = BigInteger.ZERO;
        for (int i = 0; i < given.size(); i++) {
            BigInteger share = weight.multiply(BigInteger.valueOf(given.get(i).basisPoints()));
            assertThat(parts.get(i).multiply(WHOLE).subtract(share).abs()).isLessThan(WHOLE);
            shares = shares.add(share);
        }
        assertThat(sum(parts).multiply(WHOLE).subtract(shares).abs()).isLessThan(WHOLE);
        assertThat(sum(parts)).isLessThanOrEqualTo(weight);
    }

    @Property(tries = 200)
    void theOrderOfTheDelegationsDoesNotMatter(@ForAll long seed) {
        Random random = new Random(seed);
        BigInteger weight = BigInteger.valueOf(random.nextInt(50));
        List<Delegation> given = given(random);
        List<Delegation> shuffled = new ArrayList<>(given);
        Collections.shuffle(shuffled, random);

        List<BigInteger> parts = Apportionment.parts(OWNER, weight, given);
        List<BigInteger> again = Apportionment.parts(OWNER, weight, shuffled);

        for (int i = 0; i < given.size(); i++) {
            assertThat(again.get(shuffled.indexOf(given.get(i)))).isEqualTo(parts.get(i));
        }
    }

    private static List<Delegation> given(Random random) {
        List<Delegation> given = new ArrayList<>();
        int left = Delegation.WHOLE;
        while (left > 0 && given.size() < 20) {
            int part = random.nextInt(4) == 0 ? left : 1 + random.nextInt(left);
            given.add(edge(OWNER, given.size(), part));
            left -= part;
        }
        return given;
    }

    private static List<BigInteger> parts(UUID owner, long weight, int... basisPoints) {
        List<Delegation> given =
                IntStream.range(0, basisPoints.length)
                        .mapToObj(i -> edge(owner, i, basisPoints[i]))
                        .toList();
        return Apportionment.parts(owner, BigInteger.valueOf(weight), given);
    }

    private static Delegation edge(UUID owner, int delegate, int basisPoints) {
        return new Delegation(owner, new UUID(2, delegate), new Scope.Space(), basisPoints);
    }

    private static List<BigInteger> numbers(long... values) {
        return Arrays.stream(values).mapToObj(BigInteger::valueOf).toList();
    }

    private static BigInteger sum(List<BigInteger> parts) {
        return parts.stream().reduce(BigInteger.ZERO, BigInteger::add);
    }
}
