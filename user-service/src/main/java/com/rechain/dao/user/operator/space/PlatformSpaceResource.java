package com.rechain.dao.user.operator.space;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.operator.OperatorAccess;
import com.rechain.dao.user.operator.ReasonRequest;
import com.rechain.dao.user.shared.text.NameSearch;
import com.rechain.dao.user.shared.web.NotFound;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Lets operators find, feature, close and reopen spaces over HTTP. */
@Path("/api/v1/operator/spaces")
@Tag(name = "operators")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: I am not an operator")
public class PlatformSpaceResource {
    private final PlatformSpaceReads reads;
    private final SpaceClosing closing;
    private final ListingService listings;
    private final OperatorAccess access;

    PlatformSpaceResource(
            PlatformSpaceReads reads,
            SpaceClosing closing,
            ListingService listings,
            OperatorAccess access) {
        this.reads = reads;
        this.closing = closing;
        this.listings = listings;
        this.access = access;
    }

    /** The form of a page of spaces, for the OpenAPI document. */
    @Schema(name = "PagePlatformSpace")
    record SpacePage(List<PlatformSpaceView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "listPlatformSpaces",
            summary = "The spaces of the platform, newest first",
            description = "For operators. Private spaces too, but nothing of what happens in them.")
    @APIResponseSchema(value = SpacePage.class, responseDescription = "One page")
    public Response list(
            @Parameter(description = "A part of the name or slug. Case and accents do not matter.")
                    @QueryParam("q")
                    @Nullable String q,
            @Parameter(description = "Only closed spaces, or only open ones") @QueryParam("closed")
                    @Nullable Boolean closed,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        access.require();
        return Ok.privateNoStore(reads.list(NameSearch.of(q), closed, PageLimit.of(limit), cursor));
    }

    @GET
    @Path("/{spaceId}")
    @Operation(
            operationId = "getPlatformSpace",
            summary = "A space, also a private one",
            description = "For operators.")
    @APIResponseSchema(PlatformSpaceView.class)
    @Problems("not-found")
    public Response space(@PathParam("spaceId") UUID spaceId) {
        access.require();
        return currentStateResponse(spaceId);
    }

    @PUT
    @Path("/{spaceId}/closure")
    @Operation(
            operationId = "closeSpace",
            summary = "Close a space",
            description =
                    "For operators. The space can be read as before and shows the reason, but gets no new members,"
                            + " invitations, proposals and comments. Votes that were published before go on. Closing"
                            + " it again changes nothing; the first reason stays.")
    @APIResponseSchema(value = PlatformSpaceView.class, responseDescription = "Closed")
    @Problems("not-found")
    @Problems("precondition-failed: an owner has changed the space just now. Try again")
    public Response close(
            @PathParam("spaceId") UUID spaceId, @NotNull @Valid ReasonRequest request) {
        closing.close(access.require(), spaceId, request.reason());
        return currentStateResponse(spaceId);
    }

    @DELETE
    @Path("/{spaceId}/closure")
    @Operation(
            operationId = "reopenSpace",
            summary = "Open a closed space again",
            description = "For operators. Opening it again changes nothing.")
    @APIResponseSchema(value = PlatformSpaceView.class, responseDescription = "Open")
    @Problems("not-found")
    @Problems("precondition-failed: an owner has changed the space just now. Try again")
    public Response reopen(@PathParam("spaceId") UUID spaceId) {
        closing.reopen(access.require(), spaceId);
        return currentStateResponse(spaceId);
    }

    @PUT
    @Path("/{spaceId}/listing")
    @Operation(
            operationId = "setSpaceListing",
            summary = "Feature a space, or mark it as official",
            description =
                    "For operators. A token has one official space, and the platform one ORGANISATION: the previous one loses its mark.")
    @APIResponseSchema(PlatformSpaceView.class)
    @Problems("not-found")
    @Problems("precondition-failed: an owner has changed the space just now. Try again")
    public Response setListing(
            @PathParam("spaceId") UUID spaceId, @NotNull @Valid ListingRequest request) {
        UUID operatorId = access.require();
        reads.find(spaceId).ifPresent(space -> listings.set(operatorId, space, request));
        return currentStateResponse(spaceId);
    }

    private Response currentStateResponse(UUID spaceId) {
        return reads.find(spaceId)
                .map(Ok::privateNoStore)
                .orElseGet(() -> ProblemResponses.of(NotFound.space()));
    }
}
