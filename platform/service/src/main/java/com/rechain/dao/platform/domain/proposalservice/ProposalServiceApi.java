package com.rechain.dao.platform.domain.proposalservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.platform.domain.fileuse.FileUseRequest;
import com.rechain.dao.platform.domain.fileuse.FileUseView;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.userservice.AccountInSpace;
import com.rechain.dao.platform.domain.userservice.IdsRequest;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The internal routes of proposal-service. */
@Path("/internal")
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface ProposalServiceApi {
    /** The payload of proposal.published.v1; 404 for a draft, and once the vote is decided. */
    @GET
    @Path("/v1/proposals/{proposalId}/publication")
    ProposalPublished publication(@PathParam("proposalId") UUID proposalId);

    /** The title, body, choices and rules of a published proposal, as people read them now. */
    @GET
    @Path("/v1/proposals/{proposalId}/publication/wording")
    ObjectNode wording(@PathParam("proposalId") UUID proposalId);

    /** A published proposal as members see it. */
    @GET
    @Path("/v1/proposals/{proposalId}/page")
    ObjectNode page(@PathParam("proposalId") UUID proposalId);

    /** The titles of up to 100 proposals; drafts and unknown ones are missing. */
    @GET
    @Path("/v1/proposals/titles")
    Titles titles(@QueryParam("id") List<String> proposalIds);

    /** The votes of up to 100 proposals; drafts and unknown ones are missing. */
    @GET
    @Path("/v1/votes")
    VotesResponse votes(@QueryParam("id") List<String> proposalIds);

    /** Running votes, sorted by id. A page with fewer than {@code limit} is the last one. */
    @GET
    @Path("/v1/votes/running")
    VotesResponse running(
            @QueryParam("after") @Nullable UUID after, @QueryParam("limit") int limit);

    /**
     * The proposals of a space whose rules state an amount of weight, and whose voter list is not
     * frozen yet.
     */
    @GET
    @Path("/v1/votes/waiting-with-amounts")
    ProposalNumbers waitingWithAmounts(@QueryParam("spaceId") UUID spaceId);

    /** The titles of the unfinished meetings of a space whose rules name amounts of weight. */
    @GET
    @Path("/v1/meetings/waiting-with-amounts")
    List<String> meetingsWithAmounts(@QueryParam("spaceId") UUID spaceId);

    /** The states of comments; unknown ones are missing. */
    @POST
    @Path("/v1/discussions/comments")
    @Consumes(MediaType.APPLICATION_JSON)
    List<CommentState> comments(IdsRequest request);

    /** The spaces in which these accounts are muted. */
    @POST
    @Path("/v1/discussions/mutes")
    @Consumes(MediaType.APPLICATION_JSON)
    List<AccountInSpace> mutes(IdsRequest request);

    /** Filters the files to the ones that proposal-service refers to. */
    @POST
    @Path("/file-references")
    @Consumes(MediaType.APPLICATION_JSON)
    FileUseView usedFiles(FileUseRequest request);

    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** Titles and authors by the ids of their proposals. An older release sends no authors. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Titles(Map<UUID, String> titles, @Nullable Map<UUID, UUID> authors) {}

    /** The numbers of proposals within their space. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ProposalNumbers(List<Long> numbers) {}

    /** A list of votes. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record VotesResponse(List<VoteResponse> votes) {}

    /** A published proposal, with the times of its vote. A time is null until its event happens. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record VoteResponse(
            UUID proposalId,
            UUID spaceId,
            UUID authorId,
            long number,
            String title,
            @Nullable Instant startedAt,
            Instant endsAt,
            @Nullable Instant concludedAt,
            @Nullable Instant canceledAt,
            @Nullable MeetingPart meeting) {}

    /**
     * The current state of a comment.
     *
     * @param reported whether a report of it waits for a moderator
     * @param mentions the handles that its current text mentions
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record CommentState(
            UUID id, boolean takenDown, boolean hidden, boolean reported, List<String> mentions) {
        public boolean isReadable() {
            return !takenDown && !hidden;
        }
    }
}
