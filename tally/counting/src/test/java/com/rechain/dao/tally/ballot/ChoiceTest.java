package com.rechain.dao.tally.ballot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A tally has one entry per choice, so choices that share a hash make it slow. */
class ChoiceTest {

    @Test
    void differentChoicesHaveDifferentHashes() {
        List<Choice> choices = new ArrayList<>();
        for (int bits = 1; bits < 1 << 16; bits++) {
            SortedSet<Integer> some = some(bits);
            choices.add(new Choice.Approved(some));
            choices.add(new Choice.Ranking(List.of(some)));
            choices.add(new Choice.Points(points(bits)));
        }

        long hashes = choices.stream().mapToInt(Choice::hashCode).distinct().count();

        assertThat(hashes).isGreaterThan(choices.size() * 99L / 100);
    }

    private static SortedSet<Integer> some(int bits) {
        SortedSet<Integer> some = new TreeSet<>();
        IntStream.range(0, 16).filter(i -> (bits >> i & 1) == 1).forEach(i -> some.add(i + 1));
        return some;
    }

    private static TreeMap<Integer, Long> points(int bits) {
        TreeMap<Integer, Long> points = new TreeMap<>();
        points.put(1, bits % 97L);
        points.put(2, bits / 97L);
        points.put(3, 1L);
        return points;
    }
}
