package com.rechain.dao.voting.overview.stream;

import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.BoxAccess;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.access.HiddenTallyCheck;
import com.rechain.dao.voting.counting.tally.TallyView;
import com.rechain.dao.voting.overview.stream.connection.StreamEvent;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Streams the running tally of a vote over HTTP. */
@Path("/api/v1/proposals/{id}/stream")
@Tag(name = "votes")
@RunOnVirtualThread
public class StreamResource {
    private static final String LAST_EVENT = "Last-Event-ID";

    private final BoxAccess access;
    private final HiddenTallyCheck hiddenTallyCheck;
    private final LiveTallyFeeds votes;
    private final StreamOpener streams;
    private final ViewerStatusEvents own;
    private final CurrentCaller caller;

    StreamResource(
            BoxAccess access,
            HiddenTallyCheck hiddenTallyCheck,
            LiveTallyFeeds votes,
            StreamOpener streams,
            ViewerStatusEvents own,
            CurrentCaller caller) {
        this.own = own;
        this.access = access;
        this.hiddenTallyCheck = hiddenTallyCheck;
        this.votes = votes;
        this.streams = streams;
        this.caller = caller;
    }

    @GET
    @Produces(MediaType.SERVER_SENT_EVENTS)
    @Operation(
            operationId = "streamTally",
            summary = "Watch how the vote stands",
            description =
                    "Server-sent events. Each has an id, and the tally as its data. The first one comes at once, unless Last-Event-ID names it; then"
                            + " one follows at each change, at most one a second. Comments in between keep the connection. The stream ends after"
                            + " the result. If it ends earlier, connect again after the time in the field retry, with the last id.")
    @APIResponse(
            responseCode = "200",
            description = "The stream",
            content =
                    @Content(
                            mediaType = MediaType.SERVER_SENT_EVENTS,
                            schema = @Schema(implementation = TallyView.class)))
    @APIResponse(
            responseCode = "204",
            description = "The vote is over, and Last-Event-ID names its last event")
    @Problems("not-found: no such proposal, or you may not see it")
    @Problems("result-sealed: hidden until voting closes")
    @Problems("too-many-requests: you have too many streams open")
    @Problems("unavailable: there are too many streams; try again after Retry-After")
    public Response stream(
            @PathParam("id") UUID proposalId,
            @Parameter(
                            description =
                                    "For signed-in callers, the stream begins with an event named mine. The field status of its data is the answer of /ballot/status")
                    @QueryParam("status")
                    @DefaultValue("false")
                    boolean withStatus,
            @Parameter(
                            description =
                                    "With status, that event also has the field pending: up to 100 votes, as /users/me/pending-votes lists them")
                    @QueryParam("pending")
                    @DefaultValue("false")
                    boolean withPending,
            @HeaderParam(LAST_EVENT) @Nullable String lastEvent,
            @Context RoutingContext request) {
        Optional<Caller> watcher = caller.find();
        Optional<Box> box = access.find(proposalId, watcher.map(Caller::userId));
        if (box.isEmpty()) {
            return CacheableResponses.noProposal();
        }
        Optional<Problem> sealed = hiddenTallyCheck.refusal(box.get(), "tally");
        if (sealed.isPresent()) {
            return ProblemResponses.of(sealed.get());
        }
        String lastEventId = lastEvent == null ? "" : lastEvent;
        StreamEvent newest = votes.newest(box.get());
        // A caller with only a ballot link must not learn about other votes.
        Optional<Caller> voter = watcher.filter(one -> withStatus && !one.hasBallotLink());
        if (voter.isPresent()) {
            newest = own.prependTo(newest, box.get(), voter.get(), withPending);
            lastEventId = "";
        }
        return streams.respond(votes.topic(box.get()), request, watcher, newest, lastEventId);
    }
}
