package com.rechain.dao.voting.overview.myvotes;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP route to the open votes on which the caller cannot vote. */
@Path("/api/v1/users/me/ineligible-votes")
@Tag(name = "votes")
@Authenticated
@RunOnVirtualThread
@Produces(MediaType.APPLICATION_JSON)
public class IneligibleVotesResource {
    private final IneligibleVotes votes;
    private final CurrentCaller caller;

    IneligibleVotesResource(IneligibleVotes votes, CurrentCaller caller) {
        this.votes = votes;
        this.caller = caller;
    }

    /** The open votes on which the caller cannot vote. */
    public record IneligibleVoteList(List<IneligibleVote> items) {}

    @GET
    @Operation(
            operationId = "ineligibleVotes",
            summary = "The open votes in my spaces on which I cannot vote, and why",
            description = "At most 20, the one that ends first at the top.")
    @APIResponse(responseCode = "200", description = "The votes")
    @Problems("unavailable: repeat the request after Retry-After")
    public IneligibleVoteList list() {
        return new IneligibleVoteList(votes.list(caller.require().userId()));
    }
}
