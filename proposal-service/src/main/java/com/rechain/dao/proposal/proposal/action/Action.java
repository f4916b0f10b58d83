package com.rechain.dao.proposal.proposal.action;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.space.SpaceRole;
import java.util.Map;
import java.util.UUID;

/** One action that is carried out after a proposal has succeeded and its timelock has passed. */
public sealed interface Action {
    /** Sends a signed POST to another system. */
    record Webhook(String url, Map<String, String> headers) implements Action {
        public Webhook {
            headers = Map.copyOf(headers);
        }
    }

    /** Gives a user a role in the space. */
    record Role(UUID userId, SpaceRole role) implements Action {}

    /** Changes the space's settings by a JSON merge patch. */
    record Settings(ObjectNode changes) implements Action {}

    /** A task that people carry out. An admin then marks it as done. */
    record Manual(String description) implements Action {}

    /** The name of the kind in requests and responses. */
    default ActionKind kind() {
        return switch (this) {
            case Webhook _ -> ActionKind.WEBHOOK;
            case Role _ -> ActionKind.ROLE;
            case Settings _ -> ActionKind.SETTINGS;
            case Manual _ -> ActionKind.MANUAL;
        };
    }

    /** The JSON that is shown, stored and hashed. */
    default ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("kind", kind().name());
        switch (this) {
            case Webhook(String url, Map<String, String> headers) -> {
                json.put("url", url);
                if (!headers.isEmpty()) {
                    ObjectNode fields = json.putObject("headers");
                    headers.forEach(fields::put);
                }
            }
            case Role(UUID userId, SpaceRole role) ->
                    json.put("userId", userId.toString()).put("role", role.name());
            case Settings(ObjectNode changes) -> json.set("changes", changes);
            case Manual(String description) -> json.put("description", description);
        }
        return json;
    }
}
