package com.rechain.dao.user.identity.session.ended;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.security.session.EndedSessionsUpdate;
import com.rechain.dao.user.shared.web.Instants;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The endpoint that the gateway and the other services poll for ended sessions and changed
 * memberships.
 */
@Path("/internal/v1/sessions")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalSessionResource {
    private final RecentlyEndedSessions endedSessions;

    InternalSessionResource(RecentlyEndedSessions endedSessions) {
        this.endedSessions = endedSessions;
    }

    /**
     * The sessions that ended since an instant; without one, all that may still have valid tokens.
     * With {@code members}, also the accounts whose memberships have changed.
     */
    @GET
    @Path("/ended")
    public EndedSessionsUpdate ended(
            @QueryParam("since") @Nullable String since,
            @QueryParam("members") @DefaultValue("false") boolean members) {
        Instant from = since == null ? null : Instants.parse("since", since);
        return members ? endedSessions.endedSince(from) : endedSessions.withoutMembers(from);
    }
}
