package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.platform.cache.response.ConditionalResponses;
import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.Created;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.PageLimit;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.shared.text.NameSearch;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.NotAllowed;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.Stale;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.UnknownSpace;
import com.rechain.dao.user.spaces.core.space.SpaceUpdateOutcome.Updated;
import com.rechain.dao.user.spaces.core.space.founding.CreateSpaceRequest;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import com.rechain.dao.user.spaces.core.space.founding.SpaceCreateOutcome;
import com.rechain.dao.user.spaces.core.space.founding.SpaceFounding;
import com.rechain.dao.user.spaces.core.space.lookup.DirectoryReads;
import com.rechain.dao.user.spaces.core.space.lookup.PublicSpaceCache;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceFilter;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import io.quarkus.arc.All;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.POST;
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
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Creates, lists, shows and changes spaces over HTTP. */
@Path("/api/v1/spaces")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class SpaceResource {
    private final SpaceService spaces;
    private final SpaceReads reads;
    private final DirectoryReads directory;
    private final PublicSpaceCache cache;
    private final ConditionalResponses responses;
    private final IdempotencyKeys keys;
    private final CurrentCaller caller;
    private final List<SpaceFounding> foundings;

    SpaceResource(
            SpaceService spaces,
            SpaceReads reads,
            DirectoryReads directory,
            PublicSpaceCache cache,
            ConditionalResponses responses,
            IdempotencyKeys keys,
            CurrentCaller caller,
            @All List<SpaceFounding> foundings) {
        this.spaces = spaces;
        this.reads = reads;
        this.directory = directory;
        this.cache = cache;
        this.responses = responses;
        this.keys = keys;
        this.caller = caller;
        this.foundings = foundings;
    }

    /** The form of a page of spaces, for the OpenAPI document. */
    @Schema(name = "PageSpaceView")
    record SpacePage(List<SpaceView> items, @Nullable String nextCursor) {}

    @GET
    @Operation(
            operationId = "listSpaces",
            summary = "The public spaces, newest first or by rank",
            description = "With q, only those whose name contains it.")
    @APIResponseSchema(value = SpacePage.class, responseDescription = "One page")
    @APIResponse(
            responseCode = "304",
            description = "Not changed since the version in If-None-Match")
    public Response list(
            @Parameter(description = "A part of the name. Case and accents do not matter.")
                    @QueryParam("q")
                    @Nullable String q,
            @Parameter(description = "Only the spaces of the token with this address, on any chain")
                    @QueryParam("token")
                    @Nullable String token,
            @Parameter(description = "Lists the operator's choice first, then the largest")
                    @QueryParam("ranked")
                    @Nullable Boolean ranked,
            @QueryParam("limit") @Nullable Integer limit,
            @QueryParam("cursor") @Nullable String cursor,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String known) {
        int size = PageLimit.of(limit);
        boolean byRank = Boolean.TRUE.equals(ranked);
        SpaceFilter filter =
                new SpaceFilter(
                        NameSearch.of(q),
                        token == null ? null : ChainAddresses.require("token", token));
        if (filter.equals(SpaceFilter.ALL) && cursor == null && size == PageLimit.DEFAULT) {
            return responses
                    .shared(cache.firstPage(byRank), known, List.of(PublicSpaceCache.LIST))
                    .build();
        }
        return Response.ok(
                        byRank
                                ? directory.list(filter, size, cursor)
                                : reads.list(filter, size, cursor))
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_EVERYONE)
                .header(ConditionalResponses.CACHE_TAG, PublicSpaceCache.LIST)
                .build();
    }

    @POST
    @Authenticated
    @Operation(
            operationId = "createSpace",
            summary = "Create a space",
            description =
                    "I become its owner with weight 1. A template chooses who may join and how votes are decided. Safe to"
                            + " repeat with the same Idempotency-Key.")
    @APIResponseSchema(
            value = SpaceView.class,
            responseCode = "201",
            responseDescription = "The space")
    @Problems({"slug-taken", "idempotency-key-reused", "token-refused", "not-in-token-space"})
    public Response create(
            @HeaderParam(IdempotentRequest.HEADER) @Nullable String key,
            @NotNull @Valid CreateSpaceRequest request) {
        UUID founder = caller.require().userId();
        IdempotentRequest idempotentRequest =
                IdempotentRequest.of(founder, founder, key, "POST /spaces", request);
        Supplier<NewSpace> values = request.kind().select(foundings).prepare(request, founder);
        return keys.once(idempotentRequest, () -> created(spaces.create(values.get(), founder)));
    }

    @GET
    @Path("/{idOrSlug}")
    @Operation(
            operationId = "getSpace",
            summary = "A space",
            description = "The ETag names its version. Send it as If-Match to change the space.")
    @APIResponseSchema(SpaceView.class)
    @APIResponse(
            responseCode = "304",
            description = "Not changed since the version in If-None-Match")
    @Problems("not-found: no space that I may see")
    public Response space(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(HttpHeaders.IF_NONE_MATCH) @Nullable String known) {
        SpaceKey key = SpaceKey.parse(idOrSlug);
        Optional<PreparedResponse> cached = cache.find(key);
        if (cached.isPresent()) {
            List<String> tags = PublicSpaceCache.sharedCacheTags(cached.get().scope());
            return responses.shared(cached.get(), known, tags).build();
        }
        return caller.userId()
                .flatMap(member -> reads.visible(key, Optional.of(member)))
                .map(SpaceResource::ok)
                .orElseGet(SpaceResource::notFound);
    }

    @PATCH
    @Path("/{idOrSlug}")
    @Authenticated
    @Operation(
            operationId = "editSpace",
            summary = "Change a space",
            description = "For its owners and admins.")
    @APIResponseSchema(SpaceView.class)
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no space that I may see")
    @Problems("not-in-token-space")
    @Problems("weights-do-not-fit: the decimals cannot hold a weight")
    @Problems("weight-decimals-in-use: a published proposal depends on the present ones")
    @Problems("precondition-failed: the space has changed since it was read")
    @Problems("precondition-required: send If-Match")
    @Problems("unavailable: the proposals cannot be checked before the decimals change")
    public Response update(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @NotNull @Valid SpaceChange change) {
        UUID editor = caller.require().userId();
        if (ifMatch == null || ifMatch.isBlank()) {
            return ProblemResponses.of(EntityTag.missing());
        }
        return switch (spaces.update(SpaceKey.parse(idOrSlug), editor, ifMatch, change)) {
            case Updated(SpaceView space) -> ok(space);
            case Stale() -> ProblemResponses.of(EntityTag.stale());
            case NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only owners and admins may change a space."));
            case UnknownSpace() -> notFound();
        };
    }

    private static Response created(SpaceCreateOutcome outcome) {
        return switch (outcome) {
            case SpaceCreateOutcome.Created(SpaceView space) ->
                    Created.at("/api/v1/spaces/" + space.id())
                            .entity(space)
                            .header(HttpHeaders.ETAG, new EntityTag(space.version()).header())
                            .build();
            case SpaceCreateOutcome.SlugTaken() ->
                    ProblemResponses.of(
                            UserProblem.SLUG_TAKEN
                                    .with("Choose another slug.")
                                    .because("slug", "unique", "belongs to another space"));
        };
    }

    private static Response ok(SpaceView space) {
        return Response.ok(space)
                .header(HttpHeaders.ETAG, new EntityTag(space.version()).header())
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_THE_CALLER)
                .build();
    }

    private static Response notFound() {
        return ProblemResponses.of(NotFound.space());
    }
}
