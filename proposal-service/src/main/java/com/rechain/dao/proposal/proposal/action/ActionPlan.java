package com.rechain.dao.proposal.proposal.action;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The actions that follow the success of a proposal, in their order, and how long they wait.
 *
 * @param delaySeconds how long they wait after the challenge period; null for the minimum of the
 *     space
 * @param predecessorId the proposal of the same space whose actions must be done before
 */
public record ActionPlan(
        List<Action> actions, @Nullable Long delaySeconds, @Nullable UUID predecessorId) {
    public static final ActionPlan NONE = new ActionPlan(List.of(), null, null);

    public ActionPlan {
        actions = List.copyOf(actions);
    }

    /** The plan stored in a column; null is {@link #NONE}. */
    public static ActionPlan parse(@Nullable String stored) {
        if (stored == null) {
            return NONE;
        }
        JsonNode json = StrictJson.parse(stored).orElseThrow();
        // A stored plan was checked before. The hosts that are allowed now do not matter.
        ActionPlanReader reader = new ActionPlanReader(_ -> true, true);
        ActionPlan plan = reader.read(json.get("actions"), json.get("timelock"));
        if (!reader.errors().isEmpty()) {
            throw new IllegalStateException("Failed to read the stored actions of a proposal");
        }
        return plan;
    }

    public boolean isEmpty() {
        return actions.isEmpty();
    }

    /** The plan as it is stored in a column; null if there are no actions. */
    public @Nullable String stored() {
        if (this.equals(NONE)) {
            return null;
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.set("actions", actionsJson());
        ObjectNode timelock = timelockJson();
        if (timelock != null) {
            json.set("timelock", timelock);
        }
        return CanonicalJson.text(json);
    }

    public ArrayNode actionsJson() {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        actions.forEach(action -> array.add(action.toJson()));
        return array;
    }

    /** The timelock that the author requested; null if there is none. */
    public @Nullable ObjectNode timelockJson() {
        if (delaySeconds == null && predecessorId == null) {
            return null;
        }
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        if (delaySeconds != null) {
            json.put("delaySeconds", delaySeconds);
        }
        if (predecessorId != null) {
            json.put("predecessorId", predecessorId.toString());
        }
        return json;
    }

    /** SHA-256 over the canonical JSON of the actions. */
    public String hash() {
        return Sha256.hex(CanonicalJson.text(actionsJson()));
    }
}
