package com.rechain.dao.user.spaces.core.roster.export;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Serves the owners, admins and former members of a space to notification-service. Plain members
 * are left out because there can be many.
 */
@Path("/internal/v1/spaces/{spaceId}/roster")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalRosterResource {
    private static final int MAX_PAGE_SIZE = 5_000;

    private final RosterExport roster;

    InternalRosterResource(RosterExport roster) {
        this.roster = roster;
    }

    /** Returns one page, which is empty if there is no such space. */
    @GET
    public RosterView roster(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("after") @Nullable UUID after,
            @QueryParam("limit") @DefaultValue("" + MAX_PAGE_SIZE) @Min(1) @Max(MAX_PAGE_SIZE)
                    int limit) {
        return roster.page(spaceId, after, limit);
    }
}
