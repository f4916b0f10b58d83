package com.rechain.dao.user.operator;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/** Lets other services check whether a user is a platform operator. Reads the primary. */
@Path("/internal/v1/operators/{userId}")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalOperatorResource {
    private final Operators operators;

    InternalOperatorResource(Operators operators) {
        this.operators = operators;
    }

    /** An operator. */
    public record OperatorSummary(UUID userId) {}

    @GET
    public Response operator(@PathParam("userId") UUID userId) {
        return operators.isOperator(userId)
                ? Response.ok(new OperatorSummary(userId)).build()
                : ProblemResponses.of(
                        PlatformProblem.NOT_FOUND.with("This user is not an operator."));
    }
}
