package com.rechain.dao.tally.meeting;

import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.power.Carried;
import com.rechain.dao.tally.power.Delegation;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.power.Hop;
import com.rechain.dao.tally.power.Scope;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The members who attend a meeting in person or by proxy. Check-in, the projector, the result and
 * the minutes all use this count.
 *
 * @param inPerson includes proxy holders without a vote of their own, whom {@code present} does not
 *     count
 * @param represented absent members whose proxy holder is present
 */
public record Attendance(List<UUID> inPerson, List<UUID> represented, Present present) {

    public Attendance {
        inPerson = sorted(inPerson);
        represented = sorted(represented);
    }

    /**
     * @param own each voter's own weight; people without an entry are guests, and do not count
     * @param flows the weight that is delegated to proxy holders
     * @param there the people who are checked in, or have cast a ballot
     */
    public static Attendance of(
            Map<UUID, BigInteger> own, Collection<Flow> flows, Set<UUID> there) {
        Set<UUID> inPerson = there.stream().filter(own::containsKey).collect(Collectors.toSet());
        List<UUID> represented =
                flows.stream()
                        .filter(flow ->
                                inPerson.contains(flow.targetId())
                                        && flow.via().stream().noneMatch(inPerson::contains))
                        .map(Flow::ownerId)
                        .distinct()
                        .toList();
        long voters =
                inPerson.stream()
                        .filter(id -> own.getOrDefault(id, BigInteger.ZERO).signum() > 0)
                        .count();
        BigInteger weight =
                Carried.by(own, flows, inPerson).values().stream()
                        .reduce(BigInteger.ZERO, BigInteger::add);
        return new Attendance(
                List.copyOf(inPerson),
                represented,
                new Present(voters + represented.size(), weight));
    }

    /**
     * Computes the attendance between votes, when no electorate is frozen.
     *
     * @param proxies maps each represented member to the proxy holder
     */
    public static Attendance of(
            Map<UUID, BigInteger> own, Map<UUID, UUID> proxies, Set<UUID> there) {
        List<Flow> flows = new ArrayList<>();
        proxies.forEach((giver, holder) -> {
            BigInteger weight = own.getOrDefault(giver, BigInteger.ZERO);
            if (weight.signum() > 0) {
                Hop hop = new Hop(holder, new Scope.Space(), Delegation.WHOLE);
                flows.add(new Flow(giver, List.of(hop), weight));
            }
        });
        return of(own, flows, there);
    }

    private static List<UUID> sorted(List<UUID> ids) {
        return ids.stream().sorted(Comparator.comparing(UUID::toString)).toList();
    }
}
