package com.rechain.dao.platform.openapi;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.problem.ProblemType;
import java.util.List;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.jboss.jandex.IndexView;

/** Completes the OpenAPI document of a service with what all services have in common. */
public final class ServiceDescription {
    private final FieldPresence presence;
    private final ErrorResponses errors;

    /**
     * @param classes the classes of the service and its libraries
     * @param own the errors of this service, in addition to the common ones
     */
    public ServiceDescription(IndexView classes, ProblemType... own) {
        presence = new FieldPresence(classes);
        errors = new ErrorResponses(List.of(own));
    }

    public void complete(OpenAPI api) {
        if (api.getComponents() == null) {
            api.setComponents(OASFactory.createComponents());
        }
        // The scanner lists every class with @Schema, also in services that never send a role.
        if (!SchemaUse.of(api).isUsed(SpaceRole.SCHEMA)) {
            api.getComponents().removeSchema(SpaceRole.SCHEMA);
        }
        presence.describe(api);
        errors.describe(api);
    }
}
