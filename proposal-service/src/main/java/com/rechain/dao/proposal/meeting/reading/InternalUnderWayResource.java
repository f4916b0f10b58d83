package com.rechain.dao.proposal.meeting.reading;

import com.rechain.dao.platform.domain.proposalservice.UnderWayApi;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.Proposal;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.UUID;

/**
 * Lists a space's unfinished votes and meetings for user-service, because they depend on the ids of
 * the space's members. Practice meetings do not count.
 */
@Path("/internal/v1/under-way")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalUnderWayResource {
    private static final String VOTE =
            "SELECT id FROM proposal WHERE space_id = ? AND status = 'PUBLISHED' AND outcome IS NULL AND author_id <> ? LIMIT 10";
    private static final String MEETING =
            "SELECT id FROM meeting WHERE space_id = ? AND state IN ('NOTICED', 'ENDED') AND NOT rehearsal ORDER BY id LIMIT 10";

    private final Primary primary;

    InternalUnderWayResource(Primary primary) {
        this.primary = primary;
    }

    @GET
    public UnderWayApi.UnderWay underWay(@QueryParam("spaceId") @NotNull UUID spaceId) {
        return new UnderWayApi.UnderWay(
                Sql.of(MEETING, spaceId).ids(primary),
                Sql.of(VOTE, spaceId, Proposal.Identity.REHEARSAL).ids(primary));
    }
}
