package com.rechain.dao.notification.mail.queue;

import com.rechain.dao.platform.domain.userservice.OperatorLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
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

/** Shows operators the state of the mail queue over HTTP. */
@Path("/api/v1/operator/mail")
@Tag(name = "operators")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: I am not an operator")
public class MailQueueResource {
    private final MailQueue queue;
    private final UserServiceClient users;
    private final CurrentCaller caller;

    MailQueueResource(MailQueue queue, UserServiceClient users, CurrentCaller caller) {
        this.queue = queue;
        this.users = users;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "getMailQueue",
            summary = "The state of the mail queue",
            description = "For operators.")
    @APIResponseSchema(MailQueueView.class)
    @Problems("unavailable: the operators cannot be looked up")
    public Response state() {
        OperatorLookup lookup =
                caller.require().isProgram()
                        ? OperatorLookup.NO_OPERATOR
                        : users.operator(caller.require().userId());
        return switch (lookup) {
            case OPERATOR -> Ok.privateNoStore(queue.state());
            case NO_OPERATOR ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only operators may see the mail queue."));
            case UNKNOWN ->
                    ProblemResponses.of(
                            PlatformProblem.UNAVAILABLE.with(
                                    "Failed to look up the operators. Try again."));
        };
    }
}
