package com.rechain.dao.user.identity.programtoken;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.shared.web.UserProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Exchanges a program token (a personal API token) for a short-lived access token. */
@Path("/api/v1/auth/token")
@Tag(name = "auth")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class TokenExchangeResource {
    private final TokenExchange exchange;

    TokenExchangeResource(TokenExchange exchange) {
        this.exchange = exchange;
    }

    /** The token of a program. */
    public record ProgramTokenRequest(
            @Schema(
                            required = true,
                            examples = "dao_AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA",
                            minLength = 1,
                            maxLength = 100)
                    @NotNull
                    @Size(min = 1, max = 100)
                    String token) {
        /** Leaves the token out, so that no log has it. */
        @Override
        public String toString() {
            return "ProgramTokenRequest[…]";
        }
    }

    @POST
    @Operation(
            operationId = "exchangeProgramToken",
            summary = "Get an access token for a program",
            description =
                    "Send it as Authorization: Bearer. When it has expired, come back for the next one.")
    @APIResponseSchema(ProgramAccessView.class)
    @Problems("invalid-program-token")
    public Response exchange(@NotNull @Valid ProgramTokenRequest request) {
        return ProgramSecret.parse(request.token())
                .flatMap(exchange::issueAccessToken)
                .map(Ok::noStore)
                .orElseGet(() ->
                        ProblemResponses.of(
                                UserProblem.INVALID_PROGRAM_TOKEN.with(
                                        "Create a new token in the settings of your account.")));
    }
}
