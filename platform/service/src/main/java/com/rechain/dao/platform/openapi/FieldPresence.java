package com.rechain.dao.platform.openapi;

import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.RecordComponentInfo;
import org.jspecify.annotations.Nullable;

/**
 * Marks in the OpenAPI document which response fields are required and which can be null. A {@link
 * Nullable} record component can be null, or is optional if Jackson leaves out nulls.
 */
final class FieldPresence {
    private static final DotName NULLABLE = DotName.createSimple(Nullable.class);
    private static final DotName NAMED =
            DotName.createSimple(org.eclipse.microprofile.openapi.annotations.media.Schema.class);
    private static final DotName INCLUDE =
            DotName.createSimple("com.fasterxml.jackson.annotation.JsonInclude");

    // Skipped, because their records mirror other services' responses under the same names.
    private static final Set<String> CLIENT_PACKAGES =
            Set.of(
                    SpaceRole.class.getPackageName(),
                    UserServiceClient.class.getPackageName(),
                    ProposalServiceApi.class.getPackageName());

    private final List<ClassInfo> records;

    FieldPresence(IndexView classes) {
        records =
                classes.getKnownClasses().stream()
                        .filter(ClassInfo::isRecord)
                        .filter(record -> !CLIENT_PACKAGES.contains(record.name().packagePrefix()))
                        .toList();
    }

    void describe(OpenAPI api) {
        SchemaUse use = SchemaUse.of(api);
        use.onlyInResponses()
                .forEach((name, schema) ->
                        record(name, schema).ifPresent(record -> describe(schema, record)));
    }

    /**
     * Finds the record behind a schema. In order of preference: one with its name and all its
     * fields, one with exactly its fields, or one with its name whose other fields come from
     * getters.
     */
    private Optional<ClassInfo> record(String name, Schema schema) {
        if (schema.getProperties() == null) {
            return Optional.empty();
        }
        Set<String> fields = schema.getProperties().keySet();
        return first(record -> schemaName(record).equals(name) && names(record).containsAll(fields))
                .or(() -> first(record -> names(record).equals(fields)))
                .or(() ->
                        first(record ->
                                schemaName(record).equals(name)
                                        && fields.containsAll(names(record))));
    }

    private Optional<ClassInfo> first(Predicate<ClassInfo> fitting) {
        return records.stream().filter(fitting).findFirst();
    }

    private static Set<String> names(ClassInfo record) {
        return record.recordComponents().stream()
                .map(RecordComponentInfo::name)
                .collect(Collectors.toSet());
    }

    static String schemaName(ClassInfo record) {
        AnnotationInstance named = record.declaredAnnotation(NAMED);
        AnnotationValue name = named == null ? null : named.value("name");
        return name == null ? record.simpleName() : name.asString();
    }

    private static void describe(Schema schema, ClassInfo record) {
        // Properties that are not record components, such as extra getters, stay as they are.
        Set<String> required =
                new HashSet<>(Objects.requireNonNullElse(schema.getRequired(), List.of()));
        required.removeAll(names(record));
        for (RecordComponentInfo component : record.recordComponents()) {
            Schema field = schema.getProperties().get(component.name());
            if (field == null) {
                continue;
            }
            boolean nullable = component.type().hasAnnotation(NULLABLE);
            if (!nullable || !leavesNullsOut(record, component)) {
                required.add(component.name());
            }
            if (nullable && !leavesNullsOut(record, component)) {
                schema.addProperty(component.name(), orNull(field));
            }
        }
        Collection<String> inOrder = schema.getProperties().keySet();
        schema.setRequired(inOrder.stream().filter(required::contains).toList());
    }

    private static boolean leavesNullsOut(ClassInfo record, RecordComponentInfo component) {
        AnnotationInstance own = record.field(component.name()).annotation(INCLUDE);
        AnnotationInstance include = own == null ? record.declaredAnnotation(INCLUDE) : own;
        return include != null && !include.value().asEnum().equals("ALWAYS");
    }

    private static Schema orNull(Schema field) {
        List<SchemaType> types = field.getType();
        if (field.getRef() == null && field.getEnumeration() == null) {
            return types == null || types.contains(SchemaType.NULL)
                    ? field
                    : field.addType(SchemaType.NULL);
        }
        Schema either =
                OASFactory.createSchema()
                        .description(field.getDescription())
                        .addAnyOf(field)
                        .addAnyOf(OASFactory.createSchema().addType(SchemaType.NULL));
        field.setDescription(null);
        return either;
    }
}
