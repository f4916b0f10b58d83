package com.rechain.dao.platform.openapi;

import jakarta.ws.rs.Produces;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.models.Components;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.responses.APIResponses;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

/**
 * Adds the bodies that the scanner leaves out of the OpenAPI document: that of a {@link
 * FileResponse}, and the JSON of an {@link APIResponseSchema} on a route without {@code @Produces}.
 */
final class SuccessResponses {
    private final IndexView classes;

    SuccessResponses(IndexView classes) {
        this.classes = classes;
    }

    void describe(MethodInfo method, APIResponses responses, Components components) {
        AnnotationInstance file = method.declaredAnnotation(FileResponse.class);
        if (file != null) {
            responses.addAPIResponse("200", fileResponse(file));
        }
        AnnotationInstance json = method.declaredAnnotation(APIResponseSchema.class);
        if (json != null && !hasProduces(method)) {
            AnnotationValue code = json.value("responseCode");
            ClassInfo view = classes.getClassByName(json.value().asClass().name());
            responses
                    .getAPIResponse(code == null ? "200" : code.asString())
                    .setContent(jsonContent(view, components));
        }
    }

    private static boolean hasProduces(MethodInfo method) {
        return method.hasDeclaredAnnotation(Produces.class)
                || method.declaringClass().hasDeclaredAnnotation(Produces.class);
    }

    private static APIResponse fileResponse(AnnotationInstance file) {
        Content content = OASFactory.createContent();
        for (String type : file.value("mediaTypes").asStringArray()) {
            String format = type.startsWith("text/") ? null : "binary";
            Schema schema = OASFactory.createSchema().format(format).addType(SchemaType.STRING);
            content.addMediaType(type, OASFactory.createMediaType().schema(schema));
        }
        return OASFactory.createAPIResponse()
                .description(file.value("description").asString())
                .content(content);
    }

    private static Content jsonContent(ClassInfo view, Components components) {
        String name = FieldPresence.schemaName(view);
        if (components.getSchemas() == null || !components.getSchemas().containsKey(name)) {
            throw new IllegalArgumentException(
                    "%s needs a @Schema, or the scanner does not list it".formatted(view.name()));
        }
        Schema reference = OASFactory.createSchema().ref(SchemaUse.REF_PREFIX + name);
        return OASFactory.createContent()
                .addMediaType("application/json", OASFactory.createMediaType().schema(reference));
    }
}
