package com.rechain.dao.user.spaces.members.membership.removal;

import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.roster.AdminOnlyLists;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.AlreadyBanned;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.Banned;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.LastOwner;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.NotAllowed;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.Removed;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.UnknownPerson;
import com.rechain.dao.user.spaces.members.membership.removal.RemovalOutcome.UnknownSpace;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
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
import org.jspecify.annotations.Nullable;

/** Removes members, bans people and lifts bans over HTTP. */
@Path("/api/v1/spaces")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class RemovalResource {
    private final RemovalService removals;
    private final BanReads bans;
    private final AdminOnlyLists lists;
    private final CurrentCaller caller;

    RemovalResource(
            RemovalService removals, BanReads bans, AdminOnlyLists lists, CurrentCaller caller) {
        this.removals = removals;
        this.bans = bans;
        this.lists = lists;
        this.caller = caller;
    }

    /** The form of a page of bans, for the OpenAPI document. */
    @Schema(name = "PageBanView")
    record BanPage(List<BanView> items, @Nullable String nextCursor) {}

    @DELETE
    @Path("/{idOrSlug}/members/{userId}")
    @Operation(
            operationId = "removeMember",
            summary = "Remove a member",
            description =
                    "For owners, and for admins if the member is a MODERATOR, AUTHOR or MEMBER. The weight is 0 from"
                            + " now on. The person is told the reason, and comes back only by an invitation or a"
                            + " request that is admitted. Removing them again changes nothing.")
    @APIResponse(responseCode = "204", description = "Removed")
    @Problems("forbidden: my role does not allow this, or it is me. To go, leave")
    @Problems("not-found: no such space that I may see, or no such member")
    @Problems("last-owner: name another owner first")
    public Response remove(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("userId") UUID userId,
            @NotNull @Valid RemovalRequest request) {
        return respond(
                removals.remove(
                        SpaceKey.parse(idOrSlug),
                        caller.require().userId(),
                        userId,
                        request.reason()));
    }

    @GET
    @Path("/{idOrSlug}/bans")
    @Operation(
            operationId = "listBans",
            summary = "Who is banned from a space, oldest first",
            description = "For owners and admins.")
    @APIResponseSchema(value = BanPage.class, responseDescription = "One page")
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no space that I may see")
    public Response list(
            @PathParam("idOrSlug") String idOrSlug,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageLimit.of(limit);
        return lists.respondIfAdmin(idOrSlug, space -> bans.list(space, size, cursor));
    }

    @POST
    @Path("/{idOrSlug}/bans")
    @Operation(
            operationId = "banUser",
            summary = "Ban a person from a space",
            description =
                    "For owners, and for admins if the person is no owner, admin or guardian. A member is removed. The"
                            + " person is told the reason, and cannot join, ask to join or be invited until the ban is"
                            + " lifted.")
    @APIResponse(
            responseCode = "201",
            description = "Banned",
            content = @Content(schema = @Schema(implementation = BanView.class)))
    @APIResponse(
            responseCode = "200",
            description = "The person was banned already; the first reason stays",
            content = @Content(schema = @Schema(implementation = BanView.class)))
    @Problems("forbidden: my role does not allow this, or it is me")
    @Problems("not-found: no such space that I may see, or no such user")
    @Problems("last-owner: name another owner first")
    public Response ban(
            @PathParam("idOrSlug") String idOrSlug, @NotNull @Valid BanRequest request) {
        return respond(
                removals.ban(
                        SpaceKey.parse(idOrSlug),
                        caller.require().userId(),
                        request.userId(),
                        request.reason()));
    }

    @DELETE
    @Path("/{idOrSlug}/bans/{userId}")
    @Operation(
            operationId = "liftBan",
            summary = "Lift a ban",
            description =
                    "For owners and admins. The person can be invited again, or ask to join. Lifting it again changes"
                            + " nothing.")
    @APIResponse(responseCode = "204", description = "Lifted")
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no such space that I may see, or no such person in it")
    public Response lift(@PathParam("idOrSlug") String idOrSlug, @PathParam("userId") UUID userId) {
        return respond(removals.lift(SpaceKey.parse(idOrSlug), caller.require().userId(), userId));
    }

    private static Response respond(RemovalOutcome outcome) {
        return switch (outcome) {
            case Removed() -> Response.noContent().build();
            case Banned(BanView ban) ->
                    Response.status(Response.Status.CREATED).entity(ban).build();
            case AlreadyBanned(BanView ban) -> Response.ok(ban).build();
            case NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Your role in the space does not allow this, or you have named yourself. To go"
                                            + " yourself, leave the space."));
            case LastOwner() ->
                    ProblemResponses.of(
                            UserProblem.LAST_OWNER.with(
                                    "This is the only owner. Make another member an owner first."));
            case UnknownPerson() ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with("There is no such person here."));
            case UnknownSpace() -> ProblemResponses.of(NotFound.space());
        };
    }
}
