package com.rechain.dao.platform.openapi;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.ProblemType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.Paths;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

/** Completes the OpenAPI document of a service with what all services have in common. */
public final class ServiceDescription {
    private final SharedComponents shared = new SharedComponents();
    private final Map<String, MethodInfo> methodsByOperationId = new HashMap<>();
    private final SuccessResponses successes;
    private final FieldPresence presence;
    private final ErrorResponses errors;

    /**
     * @param classes the classes of the service and its libraries
     * @param own the errors of this service, in addition to the common ones
     */
    public ServiceDescription(IndexView classes, ProblemType... own) {
        for (AnnotationInstance operation :
                classes.getAnnotations(
                        org.eclipse.microprofile.openapi.annotations.Operation.class)) {
            AnnotationValue id = operation.value("operationId");
            if (id != null) {
                methodsByOperationId.put(id.asString(), operation.target().asMethod());
            }
        }
        successes = new SuccessResponses(classes);
        presence = new FieldPresence(classes);
        errors = new ErrorResponses(classes, methodsByOperationId, List.of(own), shared);
    }

    public void complete(OpenAPI api) {
        if (api.getComponents() == null) {
            api.setComponents(OASFactory.createComponents());
        }
        if (api.getPaths() != null) {
            describeSuccesses(api);
        }
        // The scanner lists every class with @Schema, also in services that never send a role.
        if (!SchemaUse.of(api).isUsed(SpaceRole.SCHEMA)) {
            api.getComponents().removeSchema(SpaceRole.SCHEMA);
        }
        presence.describe(api);
        errors.addSchema(api.getComponents());
        if (api.getPaths() != null) {
            describeOperations(api.getPaths());
        }
        shared.addTo(api.getComponents());
        OpenEnums.declareIn(api);
    }

    private void describeSuccesses(OpenAPI api) {
        for (var path : api.getPaths().getPathItems().values()) {
            for (Operation operation : path.getOperations().values()) {
                MethodInfo method = methodsByOperationId.get(operation.getOperationId());
                if (method != null) {
                    successes.describe(method, operation.getResponses(), api.getComponents());
                }
            }
        }
    }

    private void describeOperations(Paths paths) {
        List<Operation> operations = new ArrayList<>();
        for (var path : paths.getPathItems().entrySet()) {
            for (Operation operation : path.getValue().getOperations().values()) {
                errors.describe(path.getKey(), operation);
                operations.add(operation);
            }
        }
        shared.shareParameters(operations);
    }
}
