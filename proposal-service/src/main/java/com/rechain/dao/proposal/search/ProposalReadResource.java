package com.rechain.dao.proposal.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.cache.response.PageParts;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.runtime.MemoryFirst;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.access.AccessResponses;
import com.rechain.dao.proposal.proposal.api.PageParameters;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import com.rechain.dao.proposal.proposal.schema.RulesSchema;
import com.rechain.dao.proposal.search.query.ProposalFilter;
import com.rechain.dao.proposal.search.query.ProposalSummary;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.headers.Header;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP routes that read proposals: single ones, their rules and versions, and lists. Public
 * proposals can be read without signing in.
 */
@Path("/api/v1/proposals")
@Tag(name = "proposals")
@Problems("membership-unknown")
public class ProposalReadResource {
    private static final String RULES_HASH = "Rules-Hash";

    private final ProposalReads proposals;
    private final ProposalSearch search;
    private final PublicTextReads texts;
    private final VersionReads versions;
    private final ConditionalResponses responses;
    private final CurrentCaller caller;
    private final MemoryFirst memory;
    private final PageParts parts;

    ProposalReadResource(
            ProposalReads proposals,
            ProposalSearch search,
            PublicTextReads texts,
            VersionReads versions,
            ConditionalResponses responses,
            CurrentCaller caller,
            MemoryFirst memory,
            PageParts parts) {
        this.parts = parts;
        this.memory = memory;
        this.proposals = proposals;
        this.search = search;
        this.texts = texts;
        this.versions = versions;
        this.responses = responses;
        this.caller = caller;
    }

    /** A page of summaries, for the OpenAPI document only. */
    @Schema(name = "ProposalPage")
    record SummaryPage(List<ProposalSummary> items, @Nullable String nextCursor) {}

    /** A page of versions, for the OpenAPI document only. */
    @Schema(name = "ProposalVersionPage")
    record VersionPage(List<VersionView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "listProposals",
            summary = "Lists and searches proposals",
            description =
                    "Without spaceId, it lists the proposals of public spaces. Authors list their drafts with authorId=me"
                            + " or state=DRAFT. Later pages keep the order of the first one, even if the end of a vote moves.")
    @APIResponseSchema(value = SummaryPage.class, responseDescription = "One page")
    @APIResponse(responseCode = "304", description = "The page with that ETag is still current")
    @Problems("malformed-request: a query parameter is invalid")
    @Problems("unauthenticated: sign in to list your own drafts")
    @Problems("not-found: no such space, or you may not see it")
    public CompletionStage<Response> list(
            @BeanParam ListParameters parameters,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        return memory.answer(() -> page(parameters, ifNoneMatch));
    }

    private Response page(ListParameters parameters, @Nullable String ifNoneMatch) {
        UUID viewer = caller.userId().orElse(null);
        ProposalFilter filter = parameters.filter(viewer);
        ReadOutcome outcome = search.page(filter, viewer);
        List<String> tags = ProposalCacheTags.ofList(filter.spaceId());
        if (filter.isCommon() && filter.spaceId() != null) {
            outcome.forMembers()
                    .ifPresent(list -> parts.forMembers(list.scope(), list.validUntil(), tags));
        }
        return response(
                outcome, ifNoneMatch, tags, "There is no such space, or you may not see it.");
    }

    @GET
    @Path("/{id}")
    @Operation(operationId = "getProposal", summary = "Shows a proposal")
    @APIResponse(
            responseCode = "200",
            description = "The proposal. An edit sends its ETag as If-Match",
            headers = @Header(name = "ETag", schema = @Schema(type = SchemaType.STRING)),
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = ProposalView.class)))
    @APIResponse(responseCode = "304", description = "The proposal with that ETag is still current")
    @Problems("not-found: there is no such proposal, or you may not see it")
    public CompletionStage<Response> get(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        return memory.answer(() -> proposal(id, ifNoneMatch));
    }

    private Response proposal(UUID id, @Nullable String ifNoneMatch) {
        ReadOutcome outcome = proposals.find(id, caller.userId().orElse(null));
        List<String> tags =
                outcome.forMembers()
                        .map(proposal -> ProposalCacheTags.forCdn(id, proposal.scope()))
                        .orElse(List.of());
        outcome.forMembers()
                .ifPresent(proposal ->
                        parts.forMembers(proposal.scope(), proposal.validUntil(), tags));
        return response(
                outcome,
                ifNoneMatch,
                tags,
                "There is no proposal " + id + ", or you may not see it.");
    }

    @GET
    @Path("/{id}/rules")
    @RunOnVirtualThread
    @Operation(
            operationId = "getRules",
            summary = "Shows the rules as the exact bytes that are hashed",
            description =
                    "Canonical JSON (RFC 8785). For a draft, these are the rules that publishing it now would freeze.")
    @APIResponse(
            responseCode = "200",
            description = "The canonical rules",
            headers = {
                @Header(
                        name = RULES_HASH,
                        description = "SHA-256 of the body, in hexadecimal",
                        schema = @Schema(type = SchemaType.STRING))
            },
            content =
                    @Content(
                            mediaType = MediaType.APPLICATION_JSON,
                            schema = @Schema(implementation = RulesSchema.class)))
    @APIResponse(responseCode = "304", description = "The rules with that ETag are still current")
    @Problems("not-found")
    public Response rules(
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        Optional<PreparedResponse> forEveryone =
                proposals.spaceIfPublic(id).flatMap(_ -> texts.rules(id));
        if (forEveryone.isPresent()) {
            PreparedResponse rules = forEveryone.get();
            return shared(id, rules, ifNoneMatch)
                    .header(RULES_HASH, rules.etag().replace("\"", ""))
                    .build();
        }
        return AccessResponses.whenVisible(
                proposals.findVisible(id, caller.userId().orElse(null)),
                id,
                row -> {
                    var rules = VotingSystems.rulesOf(row.wording());
                    return Response.ok(
                                    rules.canonical().getBytes(UTF_8),
                                    MediaType.APPLICATION_JSON_TYPE)
                            .header(RULES_HASH, rules.hash())
                            .header(HttpHeaders.ETAG, '"' + rules.hash() + '"')
                            .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_THE_CALLER)
                            .build();
                });
    }

    @GET
    @Path("/{id}/versions")
    @RunOnVirtualThread
    @Operation(
            operationId = "listVersions",
            summary = "Lists the wordings of a proposal, newest first",
            description = "The author sees all of them. Others see those that were public.")
    @APIResponseSchema(value = VersionPage.class, responseDescription = "One page")
    @APIResponse(responseCode = "304", description = "The page with that ETag is still current")
    @Problems("not-found")
    public Response versions(
            @PathParam("id") UUID id,
            @QueryParam("limit")
                    @Parameter(
                            schema =
                                    @Schema(
                                            type = SchemaType.INTEGER,
                                            minimum = "1",
                                            maximum = "100",
                                            defaultValue = "20"))
                    @Nullable String limit,
            @QueryParam("cursor") @Nullable String cursor,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String ifNoneMatch) {
        int size = PageParameters.limit(limit);
        // Signed-in callers may be the author, who sees more versions.
        if (cursor == null && size == PageLimit.DEFAULT && caller.userId().isEmpty()) {
            Optional<PreparedResponse> forEveryone =
                    proposals.spaceIfPublic(id).flatMap(_ -> texts.versions(id));
            if (forEveryone.isPresent()) {
                return shared(id, forEveryone.get(), ifNoneMatch).build();
            }
        }
        return AccessResponses.whenVisible(
                proposals.findVisible(id, caller.userId().orElse(null)),
                id,
                row -> {
                    Page<VersionView> page =
                            versions.page(row, caller.userId().orElse(null), size, cursor);
                    return Ok.forTheCaller(page);
                });
    }

    private Response.ResponseBuilder shared(
            UUID id, PreparedResponse response, @Nullable String ifNoneMatch) {
        return responses.shared(
                response, ifNoneMatch, ProposalCacheTags.forCdn(id, response.scope()));
    }

    private Response response(
            ReadOutcome outcome, @Nullable String ifNoneMatch, List<String> tags, String hidden) {
        return switch (outcome) {
            case ReadOutcome.Shared(PreparedResponse response) ->
                    responses.shared(response, ifNoneMatch, tags).build();
            case ReadOutcome.OfMembers(PreparedResponse response) ->
                    responses.personal(response, ifNoneMatch).build();
            case ReadOutcome.Personal(PreparedResponse response) ->
                    responses.personal(response, ifNoneMatch).build();
            case ReadOutcome.Hidden _ ->
                    ProblemResponses.of(PlatformProblem.NOT_FOUND.with(hidden));
            case ReadOutcome.Unknown _ -> ProblemResponses.of(ProposalProblem.membershipUnknown());
        };
    }
}
