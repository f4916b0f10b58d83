package com.rechain.dao.user.spaces.governance.changehistory;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.http.paging.Page;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.spaces.core.changelog.ChangeKind;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Serves the weight changes of a period to voting-service, for auditors. */
@Path("/internal/v1/spaces/{spaceId}/weight-changes")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalWeightChangeResource {
    private static final int PAGE_SIZE = 1_000;

    private final ChangeReads changes;

    InternalWeightChangeResource(ChangeReads changes) {
        this.changes = changes;
    }

    /**
     * Lists the changes from {@code from} (inclusive) to {@code until} (exclusive), newest first. A
     * cursor cannot reach outside that period.
     */
    @GET
    public Response changes(
            @PathParam("spaceId") UUID spaceId,
            @QueryParam("from") @NotNull Instant from,
            @QueryParam("until") @NotNull Instant until,
            @QueryParam("cursor") @Nullable String cursor) {
        boolean continues = cursor != null && Cursor.decode(cursor, 2).instant(0).isBefore(until);
        Page<ChangeView> page =
                changes.list(
                        new ChangeReads.Filter(spaceId, ChangeKind.WEIGHT, null),
                        PAGE_SIZE,
                        continues ? cursor : Cursor.encode(until, Ids.BEFORE_ALL));
        List<ChangeView> within =
                page.items().stream().takeWhile(one -> !one.changedAt().isBefore(from)).toList();
        return Response.ok(
                        new Page<>(within, within.size() == PAGE_SIZE ? page.nextCursor() : null))
                .build();
    }
}
