package com.rechain.dao.voting.counting.example;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.outcome.DecidedBy;
import com.rechain.dao.tally.rules.SystemName;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.MediaType;

/** Adds a ballot and a result of each voting system to the API's description. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public class SystemExamples implements OASFilter {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Override
    public Operation filterOperation(Operation operation) {
        if ("castBallot".equals(operation.getOperationId())) {
            add(operation.getRequestBody().getContent(), SystemExamples::request);
        }
        if ("result".equals(operation.getOperationId())) {
            add(
                    operation.getResponses().getAPIResponse("200").getContent(),
                    SystemExamples::answer);
        }
        return operation;
    }

    private static void add(Content content, Function<ExampleVote, JsonNode> example) {
        MediaType json = content.getMediaType("application/json");
        for (SystemName system : SystemName.values()) {
            Object value = JSON.convertValue(example.apply(ExampleVote.of(system)), Object.class);
            json.addExample(system.code(), OASFactory.createExample().value(value));
        }
    }

    private static JsonNode request(ExampleVote vote) {
        return JsonNodeFactory.instance.objectNode().set("choice", vote.choice());
    }

    private static JsonNode answer(ExampleVote vote) {
        String document = vote.document();
        JsonNode result = StrictJson.parse(document).orElseThrow();
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        answer.set("proposalId", result.path("proposalId"));
        answer.set("outcome", result.path("outcome"));
        answer.put("decidedBy", DecidedBy.of(result).name());
        answer.set("result", result);
        answer.put("resultHash", Sha256.hex(document));
        answer.put("certifiedAt", "2026-03-09T09:00:03Z");
        return answer;
    }
}
