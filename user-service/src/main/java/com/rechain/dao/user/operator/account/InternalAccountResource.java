package com.rechain.dao.user.operator.account;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.operator.ReasonRequest;
import com.rechain.dao.user.operator.account.SuspensionOutcome.Suspended;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/** Lets internal callers suspend any account, even an operator's. The gateway does not route it. */
@Path("/internal/v1/users")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalAccountResource {
    private final Suspensions suspensions;

    InternalAccountResource(Suspensions suspensions) {
        this.suspensions = suspensions;
    }

    @POST
    @Path("/{id}/suspension")
    public Response suspend(@PathParam("id") UUID id, @NotNull @Valid ReasonRequest request) {
        return suspensions.suspend(null, id, request.reason()) instanceof Suspended
                ? Response.noContent().build()
                : ProblemResponses.of(
                        PlatformProblem.NOT_FOUND.with("There is no active account with this id."));
    }
}
