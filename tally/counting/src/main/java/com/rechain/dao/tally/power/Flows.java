package com.rechain.dao.tally.power;

import com.rechain.dao.tally.ballot.Weights;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Follows delegations from every owner, delegate by delegate, up to the depth that the policy
 * allows. {@link Apportionment} divides the weight into whole units, so that nothing is lost.
 * Weight that does not flow stays with its owner, for the owner's own ballot:
 *
 * <ul>
 *   <li>the part that is not delegated;
 *   <li>weight that would return to a member who is already on its path. Existing systems disagree
 *       about such cycles: in A→B→C→D→A with votes of C and A, LiquidFeedback counts 3:1 and aula
 *       1:3. Here each weight goes to the first voter on its path, which gives 2:2;
 *   <li>weight that the last delegate within the depth does not vote with;
 *   <li>weight above the cap of a delegate, or above the limit of a ballot: all flows to that
 *       delegate are reduced in the same proportion. This happens once, here. Flows that are taken
 *       back later do not let others grow, so during a vote a delegate can only lose weight.
 * </ul>
 *
 * Two limits keep the number of flows finite: {@link #MOST_PER_OWNER} and {@link
 * #MOST_THROUGH_ONE}. Delegations that would exceed a limit are not followed, and the weight stays
 * where it is.
 */
public final class Flows {

    /** The most flows from one owner. Direct delegations are always followed. */
    public static final int MOST_PER_OWNER = 200;

    /** The most flows that one delegate can pass on. */
    public static final int MOST_THROUGH_ONE = 2_000;

    private final Map<UUID, BigInteger> own;
    private final Map<UUID, List<Delegation>> inForce;
    private final List<Flow> followed = new ArrayList<>();
    private final Map<UUID, Integer> flowsPerOwner = new HashMap<>();
    private final Map<UUID, Integer> flowsPerIntermediary = new HashMap<>();

    private Flows(Map<UUID, BigInteger> own, Map<UUID, List<Delegation>> inForce) {
        this.own = own;
        this.inForce = inForce;
    }

    /**
     * All flows, in {@link Flow#ORDER}.
     *
     * @param own the weights by member; a member without an entry has no weight, but can receive
     *     some
     * @param inForce the delegations for one proposal by delegator, from {@link Occasion#inForce}
     */
    public static List<Flow> of(
            Map<UUID, BigInteger> own, Map<UUID, List<Delegation>> inForce, Policy policy) {
        Flows flows = new Flows(own, inForce);
        List<Flow> step = policy.depth() == 0 ? List.of() : flows.direct();
        for (int depth = 1; !step.isEmpty(); depth++) {
            flows.addFollowed(step);
            step = depth < policy.depth() ? flows.withinBounds(flows.onward(step)) : List.of();
        }
        return capped(flows.followed, own, policy);
    }

    private List<Flow> direct() {
        List<Flow> step = new ArrayList<>();
        inForce.forEach((owner, given) -> {
            BigInteger weight = own.getOrDefault(owner, BigInteger.ZERO);
            List<BigInteger> parts = Apportionment.parts(owner, weight, given);
            for (int i = 0; i < given.size(); i++) {
                addIfAny(step, new Flow(owner, List.of(Hop.by(given.get(i))), parts.get(i)));
            }
        });
        return step;
    }

    private List<Flow> onward(List<Flow> from) {
        List<Flow> step = new ArrayList<>();
        for (Flow flow : from) {
            // Cycles are left out before the weight is divided, so that no unit goes to a delegate
            // who cannot receive it.
            List<Delegation> given =
                    inForce.getOrDefault(flow.targetId(), List.of()).stream()
                            .filter(delegation -> !flow.touches(delegation.delegateId()))
                            .toList();
            List<BigInteger> parts = Apportionment.parts(flow.ownerId(), flow.amount(), given);
            for (int i = 0; i < given.size(); i++) {
                addIfAny(step, flow.extendedBy(given.get(i), parts.get(i)));
            }
        }
        return step;
    }

    private static void addIfAny(List<Flow> step, Flow flow) {
        if (flow.amount().signum() > 0) {
            step.add(flow);
        }
    }

    private void addFollowed(List<Flow> step) {
        followed.addAll(step);
        step.forEach(flow -> count(flow, flowsPerOwner, flowsPerIntermediary));
    }

    /** Checks the whole step at once, so that the order of the delegations does not matter. */
    private List<Flow> withinBounds(List<Flow> step) {
        Map<UUID, Integer> owners = new HashMap<>(flowsPerOwner);
        Map<UUID, Integer> through = new HashMap<>(flowsPerIntermediary);
        step.forEach(flow -> count(flow, owners, through));
        Predicate<UUID> isWithinLimit = id -> through.getOrDefault(id, 0) <= MOST_THROUGH_ONE;
        return step.stream()
                .filter(flow -> owners.getOrDefault(flow.ownerId(), 0) <= MOST_PER_OWNER)
                .filter(flow -> intermediaries(flow).stream().allMatch(isWithinLimit))
                .toList();
    }

    private static void count(Flow flow, Map<UUID, Integer> owners, Map<UUID, Integer> through) {
        owners.merge(flow.ownerId(), 1, Integer::sum);
        intermediaries(flow).forEach(delegate -> through.merge(delegate, 1, Integer::sum));
    }

    private static List<UUID> intermediaries(Flow flow) {
        return flow.via().subList(1, flow.path().size());
    }

    private static List<Flow> capped(List<Flow> flows, Map<UUID, BigInteger> own, Policy policy) {
        Map<UUID, List<Flow>> received = new HashMap<>();
        flows.stream()
                .sorted(Flow.ORDER)
                .forEach(flow ->
                        received.computeIfAbsent(flow.targetId(), _ -> new ArrayList<>())
                                .add(flow));
        List<Flow> kept = new ArrayList<>();
        received.forEach((target, some) -> {
            BigInteger room = Weights.MAX.subtract(own.getOrDefault(target, BigInteger.ZERO));
            BigInteger most = policy.cap() == null ? room : room.min(policy.cap());
            within(most, some).forEach(flow -> addIfAny(kept, flow));
        });
        kept.sort(Flow.ORDER);
        return kept;
    }

    private static List<Flow> within(BigInteger most, List<Flow> flows) {
        BigInteger sum = flows.stream().map(Flow::amount).reduce(BigInteger.ZERO, BigInteger::add);
        return sum.compareTo(most) <= 0 ? flows : Apportionment.reduced(flows, most);
    }
}
