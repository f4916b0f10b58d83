package com.rechain.dao.proposal;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.openapi.ServiceDescription;
import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.Map;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.jboss.jandex.IndexView;

/** Adds to the OpenAPI document what all services share, and the errors of this service. */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public class ApiDescription implements OASFilter {
    // The name under which this service published the role schema; user-service uses another.
    private static final String RELEASED_ROLE = "SpaceRole";

    private final ServiceDescription description;

    public ApiDescription(IndexView classes) {
        description = new ServiceDescription(classes, ProposalProblem.values());
    }

    @Override
    public Schema filterSchema(Schema schema) {
        return ("#/components/schemas/" + SpaceRole.SCHEMA).equals(schema.getRef())
                ? schema.ref(RELEASED_ROLE)
                : schema;
    }

    @Override
    public void filterOpenAPI(OpenAPI api) {
        Map<String, Schema> schemas = new TreeMap<>(api.getComponents().getSchemas());
        schemas.put(RELEASED_ROLE, schemas.remove(SpaceRole.SCHEMA));
        api.getComponents().setSchemas(schemas);
        description.complete(api);
    }
}
