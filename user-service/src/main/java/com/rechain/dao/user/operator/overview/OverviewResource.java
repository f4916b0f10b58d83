package com.rechain.dao.user.operator.overview;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.operator.OperatorAccess;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows operators the totals of the platform over HTTP. */
@Path("/api/v1/operator/overview")
@Tag(name = "operators")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: I am not an operator")
public class OverviewResource {
    private final OverviewReads reads;
    private final OperatorAccess access;

    OverviewResource(OverviewReads reads, OperatorAccess access) {
        this.reads = reads;
        this.access = access;
    }

    @GET
    @Operation(
            operationId = "getPlatformOverview",
            summary = "The totals of the platform, and the state of its chains",
            description = "For operators.")
    @APIResponseSchema(OverviewView.class)
    public Response overview() {
        access.require();
        return Ok.privateNoStore(reads.read());
    }
}
