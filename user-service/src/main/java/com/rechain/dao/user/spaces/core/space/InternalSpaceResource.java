package com.rechain.dao.user.spaces.core.space;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.user.shared.web.NotFound;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceKey;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceStatus;
import com.rechain.dao.user.spaces.core.space.lookup.SpaceView;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Serves the current state of a space to other services, from the primary. */
@Path("/internal/v1/spaces/{spaceId}")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalSpaceResource {
    private final SpaceService spaces;

    InternalSpaceResource(SpaceService spaces) {
        this.spaces = spaces;
    }

    /**
     * The fields of a space that other services need.
     *
     * @param closedReason why the space is closed; null if it is open
     * @param logo the key of a picture; null if there is none
     * @param cover the key of a picture; null if there is none
     * @param updatedAt the time of the last change, as in the space's events
     */
    public record SpaceSummary(
            UUID id,
            String slug,
            String name,
            Visibility visibility,
            SpaceStatus status,
            @Nullable String closedReason,
            @Nullable String logo,
            @Nullable String cover,
            Instant updatedAt,
            int weightDecimals,
            @Nullable String weightUnit) {
        static SpaceSummary of(SpaceView space) {
            return new SpaceSummary(
                    space.id(),
                    space.slug(),
                    space.name(),
                    space.visibility(),
                    space.status(),
                    space.closedReason(),
                    space.logo(),
                    space.cover(),
                    space.updatedAt(),
                    space.weightDecimals(),
                    space.weightUnit());
        }
    }

    @GET
    public Response space(@PathParam("spaceId") UUID spaceId) {
        return spaces.find(new SpaceKey.ById(spaceId))
                .map(SpaceSummary::of)
                .map(summary -> Response.ok(summary).build())
                .orElseGet(() -> ProblemResponses.of(NotFound.space()));
    }
}
