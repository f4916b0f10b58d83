package com.rechain.dao.voting.token.holder;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP route that shows a wallet's weight in a vote, or why it has none. */
@Path("/api/v1/proposals/{id}/holders/{address}")
@Tag(name = "votes")
@RunOnVirtualThread
public class HolderResource {
    private final BoxAccess access;
    private final TokenHolderLookup holders;

    HolderResource(BoxAccess access, TokenHolderLookup holders) {
        this.access = access;
        this.holders = holders;
    }

    @GET
    @Operation(
            operationId = "holderStanding",
            summary = "The weight of a wallet in a vote of token holders, or why it has none",
            description =
                    "Needs no sign-in. An address without a vote gets its balance at the vote's block, and the reason.")
    @APIResponseSchema(
            value = HolderView.class,
            responseDescription = "The standing of the address")
    @Problems("malformed-request: address")
    @Problems("not-found: no such proposal, it has no token, or its vote has not opened")
    public Response holder(@PathParam("id") UUID proposalId, @PathParam("address") String address) {
        return access.ifVisible(proposalId, box -> standing(box, address));
    }

    private Response standing(Box box, String text) {
        return switch (Address.parse(text)) {
            case Parsed.Refused<Address>(var faults) -> malformed(faults.getFirst());
            case Parsed.Accepted<Address>(Address address) ->
                    holders.find(box, address)
                            .map(view -> Response.ok(view).build())
                            .orElseGet(() -> noHolders(box));
        };
    }

    private static Response malformed(Fault fault) {
        return ProblemResponses.of(
                PlatformProblem.malformed("address", fault.rule(), fault.message()));
    }

    private static Response noHolders(Box box) {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with(
                        box.rules().token() == null
                                ? "Members vote on this proposal, not the holders of a token."
                                : "The vote has not opened, so it has no list of holders."));
    }
}
