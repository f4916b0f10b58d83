package com.rechain.dao.notification.news.preference;

import com.rechain.dao.platform.cache.response.EntityTag;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes for the caller's notification preferences. */
@Path("/api/v1/notifications/preferences")
@Tag(name = "notifications")
@Authenticated
@RunOnVirtualThread
public class PreferencesResource {
    private final Preferences preferences;
    private final CurrentCaller caller;

    PreferencesResource(Preferences preferences, CurrentCaller caller) {
        this.preferences = preferences;
        this.caller = caller;
    }

    @GET
    @Operation(
            operationId = "notificationPreferences",
            summary = "Shows how I am told of what",
            description = "The ETag names the version.")
    @APIResponseSchema(
            value = PreferencesView.class,
            responseDescription = "My preferences, complete with the defaults")
    public Response preferences() {
        return ok(preferences.view(caller.require().userId()));
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "setNotificationPreferences",
            summary = "Sets how I am told of what",
            description = "Replaces all preferences. They apply to what happens from now on.")
    @APIResponseSchema(value = PreferencesView.class, responseDescription = "The new preferences")
    @Problems("precondition-failed: they have changed since they were read")
    @Problems("precondition-required: send If-Match")
    public Response set(
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @NotNull @Valid PreferencesRequest request) {
        if (ifMatch == null || ifMatch.isBlank()) {
            return ProblemResponses.of(EntityTag.missing());
        }
        return switch (preferences.replace(caller.require().userId(), ifMatch, request)) {
            case PreferencesOutcome.Changed(PreferencesView changed) -> ok(changed);
            case PreferencesOutcome.Stale _ -> ProblemResponses.of(EntityTag.stale());
            case PreferencesOutcome.Malformed(FieldError error) ->
                    ProblemResponses.of(PlatformProblem.malformed(error));
        };
    }

    private static Response ok(PreferencesView preferences) {
        return Response.ok(preferences)
                .header(HttpHeaders.ETAG, new EntityTag(preferences.version()).header())
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.NO_STORE)
                .build();
    }
}
