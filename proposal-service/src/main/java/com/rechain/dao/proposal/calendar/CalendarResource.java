package com.rechain.dao.proposal.calendar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.request.Etags;
import com.rechain.dao.platform.request.IfNoneMatch;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.access.SpaceAccess;
import com.rechain.dao.proposal.proposal.api.RequiredSpace;
import com.rechain.dao.proposal.space.DirectoryLookup;
import com.rechain.dao.proposal.space.SpaceReference;
import com.rechain.dao.proposal.space.directory.SpaceDirectory;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for the calendar of a space, and for a member's secret URL to it. */
@Path("/api/v1/proposals/calendar")
@Tag(name = "proposals")
@RunOnVirtualThread
@Problems("membership-unknown")
public class CalendarResource {
    private static final String CALENDAR = "text/calendar";

    private final CalendarReads votes;
    private final SecretCalendarUrls addresses;
    private final ProposalAccess access;
    private final SpaceDirectory spaces;
    private final SpacePermissions permissions;
    private final CurrentCaller caller;
    private final String publicUrl;

    CalendarResource(
            CalendarReads votes,
            SecretCalendarUrls addresses,
            ProposalAccess access,
            SpaceDirectory spaces,
            SpacePermissions permissions,
            CurrentCaller caller,
            @ConfigProperty(name = "dao.public-url") String publicUrl) {
        this.votes = votes;
        this.addresses = addresses;
        this.access = access;
        this.spaces = spaces;
        this.permissions = permissions;
        this.caller = caller;
        this.publicUrl = publicUrl.replaceAll("/+$", "");
    }

    @GET
    @Operation(
            operationId = "calendar",
            summary = "The votes of a space as a calendar to subscribe to",
            description =
                    "An iCalendar feed (RFC 5545) with coming votes and those of the last 90 days, at most 1,000. Calendar apps can read the"
                            + " feed of a private space only at a secret address.")
    @FileResponse(description = "The calendar", mediaTypes = CALENDAR)
    @APIResponse(responseCode = "304", description = "The calendar with that ETag is still current")
    @Problems("not-found: no such space")
    public Response calendar(
            @QueryParam("spaceId") @Nullable UUID spaceId,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        return spaceId == null
                ? RequiredSpace.missing()
                : calendar(
                        spaceId,
                        access.ofSpace(spaceId, caller.userId().orElse(null)),
                        ifNoneMatch);
    }

    @GET
    @Path("/{key}")
    @Operation(
            operationId = "secretCalendar",
            summary = "The same calendar at the secret address of a member",
            description = "It works until the member renews the address or leaves the space.")
    @FileResponse(description = "The calendar", mediaTypes = CALENDAR)
    @APIResponse(responseCode = "304", description = "The calendar with that ETag is still current")
    @Problems("not-found: the address does not work any more")
    public Response secretCalendar(
            @PathParam("key") String key,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        return addresses
                .find(key)
                .map(holder ->
                        calendar(
                                holder.spaceId(),
                                access.ofSpaceSince(
                                        holder.spaceId(), holder.userId(), holder.since()),
                                ifNoneMatch))
                .orElseGet(CalendarResource::noCalendar);
    }

    @POST
    @Authenticated
    @Path("/address")
    @Operation(
            operationId = "renewCalendarAddress",
            summary = "Makes a secret address of the calendar for me",
            description =
                    "For members. The address replaces my earlier one for this space, and is shown only now.")
    @APIResponseSchema(value = CalendarAddressView.class, responseDescription = "The new address")
    @Problems("forbidden: not a member of the space")
    @Problems("not-found: no such space")
    public Response renewAddress(@QueryParam("spaceId") @Nullable UUID spaceId) {
        UUID userId = caller.require().userId();
        if (spaceId == null) {
            return RequiredSpace.missing();
        }
        return permissions
                .admit(spaceId, userId, SpaceRole.MEMBER)
                .whenAdmitted(_ ->
                        Ok.privateNoStore(
                                new CalendarAddressView(
                                        spaceId,
                                        "/api/v1/proposals/calendar/"
                                                + addresses.renew(spaceId, userId))));
    }

    private Response calendar(UUID spaceId, SpaceAccess granted, @Nullable String ifNoneMatch) {
        return switch (granted) {
            case OPEN, MEMBERS ->
                    spaces.find(spaceId) instanceof DirectoryLookup.Known(SpaceReference space)
                            ? calendar(space, ifNoneMatch)
                            : noCalendar();
            case HIDDEN -> noCalendar();
            case UNKNOWN -> ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }

    private Response calendar(SpaceReference space, @Nullable String ifNoneMatch) {
        byte[] text =
                CalendarText.of(
                                space.name(),
                                votes.votes(space.id()),
                                votes.meetings(space.id()),
                                publicUrl)
                        .getBytes(UTF_8);
        String etag = Etags.of(text);
        Response.ResponseBuilder response =
                IfNoneMatch.matches(ifNoneMatch, etag)
                        ? Response.notModified()
                        : Response.ok(text).type(CALENDAR + "; charset=utf-8");
        return response.header(HttpHeaders.ETAG, etag)
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_THE_CALLER)
                .build();
    }

    private static Response noCalendar() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with(
                        "There is no such calendar, or you may not see it."));
    }
}
