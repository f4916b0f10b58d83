package com.rechain.dao.user.operator;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.operator.OperatorOutcome.AlreadyOperator;
import com.rechain.dao.user.operator.OperatorOutcome.Appointed;
import com.rechain.dao.user.operator.OperatorOutcome.Dismissed;
import com.rechain.dao.user.operator.OperatorOutcome.LastOperator;
import com.rechain.dao.user.operator.OperatorOutcome.NamedByConfiguration;
import com.rechain.dao.user.operator.OperatorOutcome.NotAllowed;
import com.rechain.dao.user.operator.OperatorOutcome.TooManyOperators;
import com.rechain.dao.user.operator.OperatorOutcome.UnknownUser;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Lists, appoints and dismisses operators of the platform over HTTP. */
@Path("/api/v1/operator/operators")
@Tag(name = "operators")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: I am not an operator")
public class OperatorResource {
    private final Operators operators;
    private final OperatorAccess access;

    OperatorResource(Operators operators, OperatorAccess access) {
        this.operators = operators;
        this.access = access;
    }

    /** All operators. There are few, so the list has no pages. */
    @Schema(name = "Operators")
    record OperatorList(List<OperatorView> items) {}

    @GET
    @Operation(
            operationId = "listOperators",
            summary = "Who operates the platform",
            description = "For operators.")
    @APIResponseSchema(OperatorList.class)
    public Response list() {
        access.require();
        return Ok.privateNoStore(new OperatorList(operators.list()));
    }

    @PUT
    @Path("/{userId}")
    @Operation(
            operationId = "appointOperator",
            summary = "Make a person an operator",
            description = "For operators. Doing it again changes nothing.")
    @APIResponse(
            responseCode = "201",
            description = "Appointed",
            content = @Content(schema = @Schema(implementation = OperatorView.class)))
    @APIResponse(
            responseCode = "200",
            description = "The person was an operator already",
            content = @Content(schema = @Schema(implementation = OperatorView.class)))
    @Problems("not-found: no active account has this id")
    @Problems("state-conflict: there are as many operators as there can be")
    public Response appoint(@PathParam("userId") UUID userId) {
        return respond(operators.appoint(access.require(), userId));
    }

    @DELETE
    @Path("/{userId}")
    @Operation(
            operationId = "dismissOperator",
            summary = "Dismiss an operator",
            description =
                    "For operators, who can also dismiss themselves. It takes effect at once. Doing it again changes"
                            + " nothing.")
    @APIResponse(responseCode = "204", description = "Dismissed")
    @Problems("last-operator: appoint another one first")
    @Problems("operator-by-configuration: only a change of the configuration ends the role")
    public Response dismiss(@PathParam("userId") UUID userId) {
        return respond(operators.dismiss(access.require(), userId));
    }

    private static Response respond(OperatorOutcome outcome) {
        return switch (outcome) {
            case Appointed(OperatorView operator) ->
                    Response.status(Response.Status.CREATED).entity(operator).build();
            case AlreadyOperator(OperatorView operator) -> Response.ok(operator).build();
            case Dismissed() -> Response.noContent().build();
            case NamedByConfiguration() ->
                    ProblemResponses.of(
                            UserProblem.OPERATOR_BY_CONFIGURATION.with(
                                    "Take the person out of the setting dao.operators (DAO_OPERATORS), and restart"
                                            + " user-service."));
            case LastOperator() ->
                    ProblemResponses.of(
                            UserProblem.LAST_OPERATOR.with(
                                    "You are the only operator. Appoint another one first."));
            case TooManyOperators() ->
                    ProblemResponses.of(
                            PlatformProblem.STATE_CONFLICT.with(
                                    "There can be at most %d operators. Dismiss one first."
                                            .formatted(Operators.MAX_OPERATORS)));
            case NotAllowed() -> ProblemResponses.of(OperatorAccess.forbidden());
            case UnknownUser() -> ProblemResponses.of(NotFound.user());
        };
    }
}
