package com.rechain.dao.platform.openapi;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;

/**
 * Makes the enums of responses extensible in the OpenAPI document: their values move from {@code
 * enum} to {@code x-extensible-enum}, so that validators and generated clients accept values that
 * are added later. Requests keep {@code enum}, so a schema that both use gets a copy named {@code
 * …Response}.
 */
final class OpenEnums {
    /** The enums that never get another value, as {@code Schema} or {@code Schema.field}. */
    private static final Set<String> CLOSED =
            Set.of(
                    // These name every possible case.
                    "Comparison",
                    "ApprovalRule.comparison",
                    "QuorumRule.comparison",
                    "SupportRule.comparison",
                    "VetoRule.comparison",
                    "Attempt.result",
                    "WebhookAttempt.result",
                    "ActionStatus",
                    "DeliveryState",
                    "CeremonyRound",
                    "MeetingForm",
                    "TokenDelegation",
                    "TokenRule.delegation",
                    // These decide who may see or do something, which a client must not guess.
                    "Role",
                    "SpaceRole",
                    "Visibility",
                    "DelegationScopeKind",
                    // Clients recognise a step of a result's explanation by its code; ReasonStep
                    // has all other codes.
                    "TurnoutStep.code",
                    "ScoreStep.code",
                    "QuotaStep.code",
                    "RoundStep.code",
                    "PairStep.code",
                    "DroppedStep.code",
                    "OfferStep.code",
                    "BarStep.code",
                    "OutcomeStep.code");

    private final Components components;
    private final SchemaUse use;
    private final Map<String, String> namesInResponses = new HashMap<>();
    private final Map<String, Schema> openedSchemas = new TreeMap<>();

    private OpenEnums(OpenAPI api) {
        components = api.getComponents();
        use = SchemaUse.of(api);
    }

    static void declareIn(OpenAPI api) {
        OpenEnums enums = new OpenEnums(api);
        for (MediaType body : enums.use.responseBodies()) {
            body.setSchema(enums.opened("", body.getSchema()));
        }
        enums.openedSchemas.forEach(enums.components::addSchema);
    }

    /** Opens the enums of a named schema, and returns the name that responses refer to. */
    private String openNamed(String name) {
        if (namesInResponses.putIfAbsent(name, name) == null) {
            Schema original = Objects.requireNonNull(components.getSchemas().get(name), name);
            Schema opened = opened(name, original);
            if (!opened.equals(original)) {
                String target = use.isInRequests(name) ? name + "Response" : name;
                if (!target.equals(name) && components.getSchemas().containsKey(target)) {
                    throw new IllegalStateException("The schema name " + target + " is taken");
                }
                openedSchemas.put(target, opened);
                namesInResponses.put(name, target);
            }
        }
        return namesInResponses.getOrDefault(name, name);
    }

    private Schema opened(String path, Schema schema) {
        if (schema.getBooleanSchema() != null) {
            return schema;
        }
        Schema copy = OASFactory.createSchema();
        schema.getAll()
                .forEach((keyword, value) -> {
                    boolean opens = keyword.equals("enum") && !CLOSED.contains(path);
                    copy.set(opens ? "x-extensible-enum" : keyword, openedPart(path, value));
                });
        if (schema.getRef() != null) {
            copy.setRef(openNamed(schema.getRef().substring(SchemaUse.REF_PREFIX.length())));
        }
        if (schema.getProperties() != null) {
            Map<String, Schema> fields = new LinkedHashMap<>(schema.getProperties());
            fields.replaceAll((name, field) -> opened(path + "." + name, field));
            copy.setProperties(fields);
        }
        // Schema.equals would also compare the scanner's internal data, which the copy lacks.
        return copy.getAll().equals(schema.getAll()) ? schema : copy;
    }

    private Object openedPart(String path, Object part) {
        return switch (part) {
            case Schema schema -> opened(path, schema);
            case List<?> list when list.stream().allMatch(Schema.class::isInstance) ->
                    list.stream().map(each -> openedPart(path, each)).toList();
            default -> part;
        };
    }
}
