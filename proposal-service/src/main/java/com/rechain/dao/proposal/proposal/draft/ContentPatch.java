package com.rechain.dao.proposal.proposal.draft;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.proposal.proposal.content.ProposalContent;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.tally.json.StrictJson;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies an edit as a JSON merge patch (RFC 7396). Fields in the patch replace the old ones, null
 * removes one, and the rest stays. The result is read like a new draft, so the same checks apply.
 */
@ApplicationScoped
public class ContentPatch {
    private final ObjectMapper json;

    ContentPatch(ObjectMapper json) {
        this.json = json;
    }

    /**
     * {@code wording} with {@code patch} applied.
     *
     * @throws JsonProcessingException if a field is unknown or has the wrong type
     */
    public ProposalContent apply(JsonNode patch, Wording wording) throws JsonProcessingException {
        if (!(patch instanceof ObjectNode changes)) {
            throw PlatformProblem.MALFORMED_REQUEST.exception(
                    "The request body must be a JSON object with the fields to change.");
        }
        ObjectNode whole = json.valueToTree(contentOf(wording));
        for (Map.Entry<String, JsonNode> change : changes.properties()) {
            String name = change.getKey();
            if (!change.getValue().isNull()) {
                whole.set(name, merge(whole.get(name), change.getValue()));
            } else if (whole.remove(name) == null) {
                // Keep it, so that an unknown field is refused and not ignored.
                whole.putNull(name);
            }
        }
        return json.treeToValue(whole, ProposalContent.class);
    }

    /** The content that {@code wording} was made from. */
    static ProposalContent contentOf(Wording wording) {
        return new ProposalContent(
                wording.title(),
                wording.body(),
                wording.system(),
                wording.choices(),
                wording.rules() == null ? null : StrictJson.parse(wording.rules()).orElseThrow(),
                wording.startsAt(),
                wording.endsAt(),
                wording.labels(),
                wording.plan().isEmpty() ? null : wording.plan().actionsJson(),
                wording.plan().timelockJson());
    }

    private static JsonNode merge(@Nullable JsonNode present, JsonNode patch) {
        if (!(patch instanceof ObjectNode changes)) {
            return patch;
        }
        ObjectNode merged =
                present instanceof ObjectNode object
                        ? object
                        : JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> change : changes.properties()) {
            if (change.getValue().isNull()) {
                merged.remove(change.getKey());
            } else {
                merged.set(change.getKey(), merge(merged.get(change.getKey()), change.getValue()));
            }
        }
        return merged;
    }
}
