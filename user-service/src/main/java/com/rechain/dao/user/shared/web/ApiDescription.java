package com.rechain.dao.user.shared.web;

import com.rechain.dao.platform.openapi.ServiceDescription;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.jboss.jandex.IndexView;

/** Adds the shared definitions and this service's errors to the OpenAPI document. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public class ApiDescription implements OASFilter {
    private final ServiceDescription description;

    public ApiDescription(IndexView classes) {
        description = new ServiceDescription(classes, UserProblem.values());
    }

    @Override
    public void filterOpenAPI(OpenAPI api) {
        description.complete(api);
    }
}
