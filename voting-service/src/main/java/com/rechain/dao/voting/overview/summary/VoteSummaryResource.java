package com.rechain.dao.voting.overview.summary;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.request.Etags;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.space.SpaceVisibility;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows the summaries of several votes over HTTP. */
@Path("/api/v1/vote-summaries")
@Tag(name = "votes")
public class VoteSummaryResource {
    private static final int MAX_IDS = 50;

    private final VoteSummaries summaries;
    private final SpaceVisibility visibility;
    private final ResponseCacheFactory answers;
    private final ConditionalResponses responses;
    private final CurrentCaller caller;
    private final MemoryFirst memory;
    private final PageParts parts;

    VoteSummaryResource(
            VoteSummaries summaries,
            SpaceVisibility visibility,
            ResponseCacheFactory answers,
            ConditionalResponses responses,
            CurrentCaller caller,
            MemoryFirst memory,
            PageParts parts) {
        this.parts = parts;
        this.memory = memory;
        this.summaries = summaries;
        this.visibility = visibility;
        this.answers = answers;
        this.responses = responses;
        this.caller = caller;
    }

    /** The summaries of the votes that were found. */
    public record VoteSummaryList(List<VoteSummary> items) {}

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "voteSummaries",
            summary = "How several votes stand, for a list",
            description =
                    "In the order of the ids. Proposals that are unknown, not published, or in a private space of others are left out.")
    @APIResponseSchema(value = VoteSummaryList.class, responseDescription = "The summaries")
    @APIResponse(responseCode = "304", description = "Unchanged: If-None-Match has its ETag")
    @Problems("malformed-request: no id, more than 50, or one that is not valid")
    public CompletionStage<Response> find(
            @Parameter(
                            description =
                                    "The id of a proposal. Repeat the parameter for each, up to 50 times",
                            required = true)
                    @QueryParam("id")
                    List<String> ids,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String known) {
        List<UUID> wanted = parse(ids);
        return memory.answer(() -> answer(wanted, known));
    }

    private Response answer(List<UUID> ids, @Nullable String ifNoneMatch) {
        Optional<UUID> userId = caller.userId();
        VoteSummaries.VisibleSummaries found = summaries.find(ids, userId, !parts.isAsked());
        if (parts.isAsked() && found.spaceIds().size() == 1) {
            parts.laggingForMembers(
                    found.spaceIds().getFirst(),
                    found.steadyUntil(),
                    ids.stream().map(VoteChanges::tag).toList());
        }
        byte[] body = answers.write(new VoteSummaryList(found.items()));
        PreparedResponse answer =
                PreparedResponse.plain(
                        PreparedResponse.FOREVER,
                        PreparedResponse.EVERYWHERE,
                        Etags.of(body),
                        body);
        if (found.spaceIds().stream().anyMatch(visibility::isPrivate)) {
            return responses.uncached(answer, ifNoneMatch).build();
        }
        // An empty response has no cache tags, so a shared cache could not purge it.
        if (userId.isPresent() || found.items().isEmpty()) {
            return responses.personal(answer, ifNoneMatch).build();
        }
        List<String> tags = found.spaceIds().stream().map(SpaceVisibility::tag).toList();
        return responses.shared(answer.compressed(), ifNoneMatch, tags).build();
    }

    private static List<UUID> parse(List<String> ids) {
        if (ids.isEmpty() || ids.size() > MAX_IDS) {
            throw malformed("size", "send from 1 to %d ids, not %d".formatted(MAX_IDS, ids.size()));
        }
        try {
            return ids.stream().map(UUID::fromString).distinct().toList();
        } catch (IllegalArgumentException _) {
            throw malformed("type", "send the id of one proposal in each parameter");
        }
    }

    private static ProblemException malformed(String rule, String why) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("id: " + why + ".")
                        .because("id", rule, why));
    }
}
