package com.rechain.dao.user.spaces.governance.settings;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceReads;
import com.rechain.dao.user.spaces.governance.settings.content.Settings;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows and changes the governance settings of a space over HTTP. */
@Path("/api/v1/spaces/{idOrSlug}/settings")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class SettingsResource {
    private final SettingsService service;
    private final SettingsReads reads;
    private final SpaceReads spaces;
    private final CurrentCaller caller;

    SettingsResource(
            SettingsService service, SettingsReads reads, SpaceReads spaces, CurrentCaller caller) {
        this.service = service;
        this.reads = reads;
        this.spaces = spaces;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "getSpaceSettings",
            summary = "The governance settings of a space",
            description = "Older versions can still be read. The ETag names the version.")
    @APIResponseSchema(SettingsView.class)
    @Problems("not-found: no space that I may see, or no such version")
    public Response settings(
            @PathParam("idOrSlug") String idOrSlug,
            @QueryParam("version") @Min(0) @Nullable Long version) {
        return spaces.visible(SpaceKey.parse(idOrSlug), caller.userId())
                .flatMap(space -> reads.find(space.id(), version))
                .map(SettingsResource::ok)
                .orElseGet(SettingsResource::notFound);
    }

    @PUT
    @Authenticated
    @Operation(
            operationId = "setSpaceSettings",
            summary = "Change the governance settings of a space",
            description =
                    "For its owners and admins, unless only proposals may change the settings. Published proposals"
                            + " keep the settings that were valid at that time.")
    @APIResponseSchema(SettingsView.class)
    @Problems("forbidden: only owners and admins may")
    @Problems("not-found: no space that I may see")
    @Problems("settings-by-proposal-only")
    @Problems("settings-unusable: no member could publish a proposal with them")
    @Problems("precondition-failed: the settings have changed since they were read")
    @Problems("precondition-required: send If-Match")
    public Response set(
            @PathParam("idOrSlug") String idOrSlug,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @NotNull @Valid Settings settings) {
        if (ifMatch == null || ifMatch.isBlank()) {
            return ProblemResponses.of(EntityTag.missing());
        }
        return switch (service.set(
                SpaceKey.parse(idOrSlug), caller.require().userId(), ifMatch, settings)) {
            case SettingsOutcome.Set(SettingsView set) -> ok(set);
            case SettingsOutcome.Stale() -> ProblemResponses.of(EntityTag.stale());
            case SettingsOutcome.NotAllowed() ->
                    ProblemResponses.of(
                            PlatformProblem.FORBIDDEN.with(
                                    "Only owners and admins may change the settings of a space."));
            case SettingsOutcome.OnlyByProposal() ->
                    ProblemResponses.of(
                            UserProblem.SETTINGS_BY_PROPOSAL_ONLY.with(
                                    "Publish a proposal with an action of the kind SETTINGS instead."));
            case SettingsOutcome.Invalid(String why) ->
                    ProblemResponses.of(PlatformProblem.MALFORMED_REQUEST.with(why));
            case SettingsOutcome.Refused(var problem) -> ProblemResponses.of(problem);
            case SettingsOutcome.UnknownSpace() -> notFound();
        };
    }

    private static Response ok(SettingsView settings) {
        return Response.ok(settings)
                .header(HttpHeaders.ETAG, new EntityTag(settings.version()).header())
                .build();
    }

    private static Response notFound() {
        return ProblemResponses.of(
                PlatformProblem.NOT_FOUND.with(
                        "There is no such space, or its settings have no such version."));
    }
}
