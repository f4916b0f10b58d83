package com.rechain.dao.user.identity.secondfactor;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.LastMethod;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Removed;
import com.rechain.dao.user.identity.credential.method.RemovalOutcome.Unknown;
import com.rechain.dao.user.shared.web.UserProblem;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;

/** Lets operators help people who have lost all second factors. The gateway does not route it. */
@Path("/internal/v1/users/{id}/second-factors")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalFactorResource {
    private final FactorChanges factors;

    InternalFactorResource(FactorChanges factors) {
        this.factors = factors;
    }

    @DELETE
    public Response removeAll(@PathParam("id") UUID id) {
        return switch (factors.removeAll(id)) {
            case Removed() -> Response.noContent().build();
            case Unknown() ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with(
                                    "There is no active account with this id."));
            case LastMethod() ->
                    ProblemResponses.of(
                            UserProblem.LAST_SIGN_IN_METHOD.with(
                                    "The account has only passkeys. Its holder must choose a password first, by the link"
                                            + " that forgot-password sends."));
        };
    }
}
