package com.rechain.dao.tally.power;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Delegated weight on its path to a voter. The last delegate on the path can vote with it, unless
 * the owner or an earlier delegate votes.
 */
public record Flow(UUID ownerId, List<Hop> path, BigInteger amount) {

    /** By the last delegate, then by owner and path. Flows are frozen in this order. */
    public static final Comparator<Flow> ORDER =
            Comparator.comparing((Flow flow) -> flow.targetId().toString())
                    .thenComparing(flow -> flow.ownerId().toString())
                    .thenComparing(Flow::route);

    /** Marks a leaf of a Merkle tree (RFC 6962). */
    private static final byte[] LEAF_PREFIX = {0};

    public Flow {
        path = List.copyOf(path);
    }

    /** The last delegate, who can vote with it. */
    public UUID targetId() {
        return path.getLast().delegateId();
    }

    /** The owner and all earlier delegates. If one votes, the last delegate loses the weight. */
    public List<UUID> via() {
        List<UUID> via = new ArrayList<>();
        via.add(ownerId);
        path.subList(0, path.size() - 1).forEach(hop -> via.add(hop.delegateId()));
        return via;
    }

    boolean touches(UUID member) {
        return ownerId.equals(member)
                || path.stream().anyMatch(hop -> hop.delegateId().equals(member));
    }

    /** Extends the path by one delegation, which passes on {@code part} of the amount. */
    Flow extendedBy(Delegation delegation, BigInteger part) {
        List<Hop> longer = new ArrayList<>(path);
        longer.add(Hop.by(delegation));
        return new Flow(ownerId, longer, part);
    }

    Flow reducedTo(BigInteger less) {
        return new Flow(ownerId, path, less);
    }

    public ArrayNode pathJson() {
        ArrayNode hops = JsonNodeFactory.instance.arrayNode();
        for (Hop hop : path) {
            hops.addObject()
                    .put("delegateId", hop.delegateId().toString())
                    .put("scope", hop.scope().text())
                    .put("basisPoints", hop.basisPoints());
        }
        return hops;
    }

    /** The RFC 8785 text that an electorate commits to. */
    public String canonical() {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("ownerId", ownerId.toString()).put("amount", amount.toString());
        json.set("path", pathJson());
        return CanonicalJson.text(json);
    }

    /** The leaf of this flow in the Merkle tree of all flows to one voter. */
    public byte[] leafHash() {
        return Sha256.of(LEAF_PREFIX, canonical().getBytes(StandardCharsets.UTF_8));
    }

    private String route() {
        return path.stream().map(hop -> hop.delegateId().toString()).collect(Collectors.joining());
    }
}
