package com.rechain.dao.user.spaces.token;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Shows the token holders of a token space over HTTP. */
@Path("/api/v1/spaces/{idOrSlug}/holders")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no such token space")
public class HolderResource {
    private final SpaceReads spaces;
    private final SpaceHolders holders;

    HolderResource(SpaceReads spaces, SpaceHolders holders) {
        this.spaces = spaces;
        this.holders = holders;
    }

    @Schema(name = "SpaceHolderList")
    record HolderList(List<HolderView> items) {}

    @GET
    @Operation(
            operationId = "listLargestHolders",
            summary = "The 20 largest holders in a token space",
            description = "Includes those without a vote. Empty until the holders are found.")
    @APIResponseSchema(HolderList.class)
    public Response largest(@PathParam("idOrSlug") String idOrSlug) {
        return Response.ok(new HolderList(holders.largest(tokenSpace(idOrSlug)))).build();
    }

    @GET
    @Path("/{address}")
    @Operation(
            operationId = "getSpaceHolder",
            summary = "The weight and the delegate of an address in a token space",
            description = "From the newest reading, which is renewed daily and for each vote.")
    @APIResponseSchema(HolderView.class)
    @Problems("state-conflict: the holders are not found yet")
    public Response holder(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("address") String address) {
        SpaceView space = tokenSpace(idOrSlug);
        long chainId = Objects.requireNonNull(space.token()).chainId();
        return holders.holder(space, ChainAddresses.require("address", address, chainId))
                .map(holder -> Response.ok(holder).build())
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.STATE_CONFLICT.with(
                                        "The holders of the token are not found yet.")));
    }

    private SpaceView tokenSpace(String idOrSlug) {
        return spaces.visible(SpaceKey.parse(idOrSlug), Optional.empty())
                .filter(space -> space.token() != null)
                .orElseThrow(() ->
                        PlatformProblem.NOT_FOUND.exception(
                                "There is no such space, or it has no token."));
    }
}
