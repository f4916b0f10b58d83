package com.rechain.dao.tally.ballot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A valid choice. Each voting system has its own kind. Equal choices have the same canonical text.
 * Options are counted from 1.
 */
public sealed interface Choice {

    /** One option. */
    record Option(int index) implements Choice {
        public Option {
            if (index < 1) {
                throw new IllegalArgumentException("options are counted from 1: " + index);
            }
        }
    }

    /** All options that the voter approves of. */
    record Approved(SortedSet<Integer> options) implements Choice {
        public Approved {
            options = Collections.unmodifiableSortedSet(new TreeSet<>(options));
        }

        @Override
        public int hashCode() {
            return hash(1, options);
        }
    }

    /** Points for some of the options. Zero points are the same as not naming the option. */
    record Points(SortedMap<Integer, Long> points) implements Choice {
        public Points {
            TreeMap<Integer, Long> given = new TreeMap<>(points);
            given.values().removeIf(amount -> amount == 0);
            points = Collections.unmodifiableSortedMap(given);
        }

        @Override
        public int hashCode() {
            int hash = 1;
            for (var given : points.entrySet()) {
                hash = mix(31 * hash + given.getKey(), given.getValue().hashCode());
            }
            return hash;
        }

        /** All points together. */
        public long sum() {
            return points.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    /**
     * Options by rank, the best first. A rank can have several options, or none if it was skipped.
     * The rules define what that means.
     */
    record Ranking(List<SortedSet<Integer>> ranks) implements Choice {
        public Ranking {
            ranks =
                    ranks.stream()
                            .<SortedSet<Integer>>map(
                                    rank -> Collections.unmodifiableSortedSet(new TreeSet<>(rank)))
                            .toList();
        }

        @Override
        public int hashCode() {
            int hash = 1;
            for (SortedSet<Integer> rank : ranks) {
                hash = hash(31 * hash + rank.size(), rank);
            }
            return hash;
        }
    }

    default JsonNode toJson() {
        return switch (this) {
            case Option(int index) -> IntNode.valueOf(index);
            case Approved(var options) -> array(options);
            case Points(var points) -> {
                ObjectNode object = JsonNodeFactory.instance.objectNode();
                points.forEach((option, amount) -> object.put(option.toString(), amount));
                yield object;
            }
            case Ranking(var ranks) -> {
                ArrayNode array = JsonNodeFactory.instance.arrayNode();
                ranks.forEach(rank ->
                        array.add(rank.size() == 1 ? IntNode.valueOf(rank.first()) : array(rank)));
                yield array;
            }
        };
    }

    default String canonical() {
        return CanonicalJson.text(toJson());
    }

    private static int hash(int start, SortedSet<Integer> options) {
        int hash = start;
        for (int option : options) {
            hash = mix(hash, option);
        }
        return hash;
    }

    // The usual hashes of sets and maps are sums, which often collide for the small numbers in
    // ballots.
    private static int mix(int hash, int number) {
        return hash * 1_000_003 + number;
    }

    private static ArrayNode array(Collection<Integer> options) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        options.forEach(array::add);
        return array;
    }
}
