package com.rechain.dao.tally.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Ciphertext;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The trustees who hold an election's key, numbered from 1 across all groups. A mandatory trustee
 * is a group of one.
 */
public record Trustees(List<Group> groups) {

    /**
     * @param first the number of its first trustee
     * @param keys the public keys of the shares
     * @param key its part of the election's key
     */
    public record Group(int first, int threshold, List<Point> keys, Point key) {
        /** The group's trustees whose parts are used; too few if the group has not decrypted. */
        List<Integer> among(Set<Integer> present) {
            return IntStream.range(first, first + keys.size())
                    .filter(present::contains)
                    .limit(threshold)
                    .boxed()
                    .toList();
        }

        /** The Lagrange coefficient of one trustee. */
        BigInteger factor(int owner, List<Integer> all) {
            return all.stream()
                    .filter(other -> other != owner)
                    .map(other ->
                            BigInteger.valueOf(other - first + 1L)
                                    .multiply(
                                            BigInteger.valueOf((long) other - owner)
                                                    .modInverse(Scalars.ORDER)))
                    .reduce(BigInteger.ONE, BigInteger::multiply);
        }
    }

    /**
     * The text for an election whose first trustee is the server.
     *
     * @param group the {@link Ceremony#parameters} of a group, if there is one
     */
    public static String write(BigInteger serverSecret, @Nullable String group) {
        return "[[\"Single\","
                + ProvenKey.of(serverSecret)
                + (group == null ? "" : "],[\"Pedersen\"," + group)
                + "]]";
    }

    public static Trustees check(String text) {
        List<Group> groups = new ArrayList<>();
        int first = 1;
        for (JsonNode kind : Messages.list(Messages.parse(text), one -> one)) {
            groups.add(
                    switch (kind.path(0).asText()) {
                        case "Single" -> single(first, ProvenKey.check(kind.path(1)));
                        case "Pedersen" -> pedersen(first, kind.path(1));
                        default -> throw new BrokenException("a trustee is of an unknown kind");
                    });
            first += groups.getLast().keys().size();
        }
        return new Trustees(List.copyOf(groups));
    }

    /** The key of the election. */
    public Point key() {
        return Point.sum(groups.stream().map(Group::key).toList());
    }

    public List<Point> keys() {
        return groups.stream().flatMap(group -> group.keys().stream()).toList();
    }

    public Point keyOf(int owner) {
        BrokenException.unless(
                1 <= owner && owner <= keys().size(), "a partial decryption is of no trustee");
        return keys().get(owner - 1);
    }

    public boolean areEnough(Set<Integer> owners) {
        return groups.stream().allMatch(group -> group.among(owners).size() == group.threshold());
    }

    /** Combines the partial decryptions. Returns each total times the base point. */
    public List<Point> decrypt(EncryptedTally tally, Map<Integer, PartialDecryption> parts) {
        BrokenException.unless(areEnough(parts.keySet()), "too few trustees have decrypted");
        List<Point> totals =
                new ArrayList<>(tally.totals().stream().map(Ciphertext::beta).toList());
        for (Group group : groups) {
            List<Integer> owners = group.among(parts.keySet());
            for (int owner : owners) {
                List<Point> factors = Objects.requireNonNull(parts.get(owner)).factors();
                BigInteger lagrange = group.factor(owner, owners);
                for (int i = 0; i < totals.size(); i++) {
                    totals.set(i, totals.get(i).minus(factors.get(i).timesPublic(lagrange)));
                }
            }
        }
        return totals;
    }

    private static Group single(int number, Point key) {
        return new Group(number, 1, List.of(key), key);
    }

    static Ceremony ceremony(JsonNode json) {
        return Ceremony.of(
                Messages.number(json.path("threshold")),
                Messages.list(json.path("certs"), one -> one));
    }

    private static Group pedersen(int first, JsonNode json) {
        Ceremony ceremony = ceremony(json);
        int size = ceremony.certificates().size();
        List<List<Point>> polynomials =
                IntStream.range(0, size)
                        .mapToObj(i ->
                                ceremony.coefficients(
                                        i + 1,
                                        json.path("coefexps").path(i),
                                        json.path("signatures").path(i)))
                        .toList();
        List<Point> keys =
                IntStream.range(0, size)
                        .mapToObj(i ->
                                ceremony.key(
                                        i + 1, json.path("verification_keys").path(i), polynomials))
                        .toList();
        return new Group(
                first,
                ceremony.threshold(),
                keys,
                Point.sum(polynomials.stream().map(List::getFirst).toList()));
    }
}
