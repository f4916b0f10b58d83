package com.rechain.dao.media;

import com.rechain.dao.platform.openapi.ServiceDescription;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.jboss.jandex.IndexView;

/** Adds the parts common to all services, and this service's errors, to OpenAPI. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public class ApiDescription implements OASFilter {
    private final ServiceDescription description;

    public ApiDescription(IndexView classes) {
        description = new ServiceDescription(classes, MediaProblem.values());
    }

    @Override
    public void filterOpenAPI(OpenAPI api) {
        description.complete(api);
    }
}
