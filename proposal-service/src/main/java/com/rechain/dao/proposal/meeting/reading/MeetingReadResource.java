package com.rechain.dao.proposal.meeting.reading;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.PeopleApi;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.openapi.FileResponse;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.meeting.MeetingLifecycle;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.MeetingRouteSteps;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes that read meetings. Meetings of public spaces need no sign-in. */
@Path(MeetingRouteSteps.PATH)
@Tag(name = "meetings")
@Problems({"not-found", "membership-unknown"})
public class MeetingReadResource {

    private final MeetingReads meetings;
    private final MeetingListReads lists;
    private final MeetingCalendar calendar;
    private final MeetingRouteSteps calls;
    private final Memberships members;
    private final ConditionalResponses responses;
    private final CurrentCaller caller;
    private final MemoryFirst memory;
    private final PageParts parts;

    MeetingReadResource(
            MeetingReads meetings,
            MeetingListReads lists,
            MeetingCalendar calendar,
            MeetingRouteSteps calls,
            Memberships members,
            ConditionalResponses responses,
            CurrentCaller caller,
            MemoryFirst memory,
            PageParts parts) {
        this.parts = parts;
        this.meetings = meetings;
        this.lists = lists;
        this.calendar = calendar;
        this.calls = calls;
        this.members = members;
        this.responses = responses;
        this.caller = caller;
        this.memory = memory;
    }

    /** A page of summaries, for the OpenAPI document only. */
    record MeetingPage(List<MeetingSummary> items, @Nullable String nextCursor) {}

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "listMeetings",
            summary = "Lists meetings, the newest first",
            description =
                    "With spaceId, those of a space; members also get its rehearsals, and admins its drafts. With mine=true, those of my spaces that lie ahead or are under way.")
    @APIResponseSchema(value = MeetingPage.class, responseDescription = "One page")
    @Problems("unauthenticated: sign in to list your own")
    public CompletionStage<Response> list(
            @QueryParam("spaceId") @Nullable UUID spaceId,
            @QueryParam("mine") @Nullable Boolean mine,
            @QueryParam("limit")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            minimum = "1",
                                            maximum = "100",
                                            defaultValue = "20"))
                    @Nullable String limit,
            @QueryParam("cursor") @Nullable String cursor) {
        int size = PageParameters.limit(limit);
        UUID before = Cursor.before(cursor);
        return memory.answer(() -> {
            List<MeetingSummary> rows =
                    mine != null && mine
                            ? mine(spaceId, before)
                            : ofSpace(MeetingRefusals.required("spaceId", spaceId), before);
            return Ok.forTheCaller(Page.of(rows, size, last -> Cursor.encode(last.id())));
        });
    }

    @GET
    @Path("/{id}")
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "getMeeting",
            summary = "Shows a meeting with its agenda",
            description =
                    "Send the version that the meeting's stream has named, to get no older one.")
    @APIResponseSchema(value = Meeting.class, responseDescription = "The meeting")
    @APIResponse(responseCode = "304", description = "The meeting with that ETag is still current")
    public CompletionStage<Response> get(
            @PathParam("id") UUID id,
            @QueryParam("version") @Nullable Integer version,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        return memory.answer(() -> {
            MeetingReads.CachedMeeting shown = meetings.require(id, version == null ? 0 : version);
            Meeting meeting = shown.meeting();
            calls.requireVisible(meeting);
            boolean seesAll =
                    meeting.details().joining() == null
                            || calls.hasRole(meeting.spaceId(), SpaceRole.MEMBER);
            return responses
                    .personal(seesAll ? shown.forMembers() : shown.forGuests(), ifNoneMatch)
                    .build();
        });
    }

    @GET
    @Path("/{id}/calendar")
    @RunOnVirtualThread
    @Operation(
            operationId = "getMeetingCalendar",
            summary = "The calendar entry of a meeting",
            description = "An iCalendar object with the same UID as in the calendar of the space.")
    @FileResponse(description = "The entry", mediaTypes = MeetingCalendar.TYPE)
    public Response calendar(@PathParam("id") UUID id) {
        Meeting meeting = meetings.require(id, 0).meeting();
        calls.requireVisible(meeting);
        return calendar.of(meeting);
    }

    private List<MeetingSummary> ofSpace(UUID spaceId, UUID before) {
        MeetingRefusals.require(
                calls.seesSpace(spaceId),
                PlatformProblem.NOT_FOUND,
                "There is no such space, or you may not see it.");
        MeetingListReads.SpaceMeetingLists found = lists.ofSpace(spaceId, before);
        if (found.all().equals(found.noticed()) || calls.hasRole(spaceId, SpaceRole.ADMIN)) {
            return found.all();
        }
        if (!calls.hasRole(spaceId, SpaceRole.MEMBER)) {
            return found.noticed();
        }
        return Stream.concat(
                        found.all().stream().filter(MeetingSummary::rehearsal),
                        found.noticed().stream())
                .sorted(MeetingListReads.NEWEST_FIRST)
                .toList();
    }

    private List<MeetingSummary> mine(@Nullable UUID onlySpaceId, UUID before) {
        List<UUID> spaceIds =
                members
                        .spacesOf(caller.require().userId())
                        .orElseThrow(
                                () -> new ProblemException(ProposalProblem.membershipUnknown()))
                        .stream()
                        .map(PeopleApi.JoinedSpace::spaceId)
                        .filter(id -> onlySpaceId == null || onlySpaceId.equals(id))
                        .toList();
        Optional<List<MeetingSummary>> cached =
                before.equals(Ids.AFTER_ALL) ? lists.currentFromCache(spaceIds) : Optional.empty();
        if (cached.isEmpty()) {
            return lists.current(spaceIds, before);
        }
        parts.forCaller(spaceIds.stream().map(MeetingLifecycle::listTag).toList());
        return cached.get();
    }
}
