package com.rechain.dao.voting.result;

import com.rechain.dao.platform.internal.InternalOnly;
import com.rechain.dao.platform.replica.PrimaryFirstReads;
import com.rechain.dao.voting.electorate.BoxResponses;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;

/** Tells notification-service the certified result of a vote, for the mails about it. */
@Path("/internal/v1/proposals/{id}/result")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalResultResource {
    private final PrimaryFirstReads reads;

    InternalResultResource(PrimaryFirstReads reads) {
        this.reads = reads;
    }

    @GET
    @Operation(hidden = true)
    public Response result(@PathParam("id") UUID proposalId) {
        return reads.read(connection -> ResultRows.find(connection, proposalId))
                .map(result -> Response.ok(ResultView.of(result, false)).build())
                .orElseGet(BoxResponses::noProposal);
    }
}
