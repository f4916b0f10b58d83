package com.rechain.dao.user.spaces.core.template;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.rechain.dao.user.spaces.core.kind.SpaceKinds;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Lists the templates for new spaces over HTTP. */
@Path("/api/v1/space-templates")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class TemplateResource {
    @Schema(name = "SpaceTemplates")
    record Templates(List<TemplateView> items) {}

    private final Templates all;

    TemplateResource(SpaceKinds kinds) {
        Predicate<SpaceKind> isAvailable = kind -> kinds.policy(kind).isAvailable();
        all =
                new Templates(
                        Arrays.stream(SpaceTemplate.values())
                                .map(template -> TemplateView.of(template, isAvailable))
                                .toList());
    }

    @GET
    @Operation(
            operationId = "listSpaceTemplates",
            summary = "The templates for new spaces",
            description = "Each choice of a template is explained in a sentence.")
    @APIResponseSchema(Templates.class)
    public Response templates() {
        return Response.ok(all)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_EVERYONE)
                .build();
    }
}
