package com.rechain.dao.platform.openapi;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.jspecify.annotations.Nullable;

/** Finds out which named OpenAPI schemas are used in requests and which in responses. */
final class SchemaUse {
    static final String REF_PREFIX = "#/components/schemas/";

    private final Map<String, Schema> schemas;
    private final Set<String> inRequests = new HashSet<>();
    private final Set<String> inResponses = new HashSet<>();
    private final List<MediaType> responseBodies = new ArrayList<>();

    private SchemaUse(Map<String, Schema> schemas) {
        this.schemas = schemas;
    }

    static SchemaUse of(OpenAPI api) {
        Components shared = api.getComponents();
        Map<String, Schema> schemas = shared.getSchemas();
        SchemaUse use = new SchemaUse(schemas == null ? Map.of() : schemas);
        if (api.getPaths() != null) {
            api.getPaths().getPathItems().values().stream()
                    .flatMap(path -> path.getOperations().values().stream())
                    .forEach(use::add);
        }
        if (shared.getParameters() != null) {
            shared.getParameters()
                    .values()
                    .forEach(each -> use.add(each.getSchema(), use.inRequests));
        }
        if (shared.getResponses() != null) {
            shared.getResponses().values().forEach(use::add);
        }
        return use;
    }

    boolean isUsed(String name) {
        return inRequests.contains(name) || inResponses.contains(name);
    }

    boolean isInRequests(String name) {
        return inRequests.contains(name);
    }

    List<MediaType> responseBodies() {
        return responseBodies.stream().filter(body -> body.getSchema() != null).toList();
    }

    /** The schemas that are used in responses and not in requests. */
    Map<String, Schema> onlyInResponses() {
        Map<String, Schema> found = new TreeMap<>(schemas);
        found.keySet().retainAll(inResponses);
        found.keySet().removeAll(inRequests);
        return found;
    }

    private void add(Operation operation) {
        if (operation.getRequestBody() != null) {
            add(operation.getRequestBody().getContent(), inRequests);
        }
        if (operation.getParameters() != null) {
            operation.getParameters().forEach(parameter -> add(parameter.getSchema(), inRequests));
        }
        operation.getResponses().getAPIResponses().values().forEach(this::add);
    }

    private void add(APIResponse response) {
        if (response.getContent() != null) {
            responseBodies.addAll(response.getContent().getMediaTypes().values());
            add(response.getContent(), inResponses);
        }
    }

    private void add(@Nullable Content content, Set<String> used) {
        if (content != null) {
            content.getMediaTypes().values().forEach(media -> add(media.getSchema(), used));
        }
    }

    private void add(@Nullable Schema schema, Set<String> used) {
        if (schema == null) {
            return;
        }
        if (schema.getRef() != null && schema.getRef().startsWith(REF_PREFIX)) {
            String name = schema.getRef().substring(REF_PREFIX.length());
            if (used.add(name)) {
                add(schemas.get(name), used);
            }
        }
        if (schema.getProperties() != null) {
            schema.getProperties().values().forEach(field -> add(field, used));
        }
        add(schema.getItems(), used);
        add(schema.getAdditionalPropertiesSchema(), used);
        Stream.of(schema.getAllOf(), schema.getAnyOf(), schema.getOneOf())
                .filter(parts -> parts != null)
                .flatMap(List::stream)
                .forEach(part -> add(part, used));
    }
}
