package com.rechain.dao.voting.counting.archive.auditor;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lets notification-service check whether an auditor's link covers a meeting. */
@Path("/internal/v1/meetings/{id}/auditor-link")
@InternalOnly
@RunOnVirtualThread
public class InternalAuditResource {
    private final AuditAccess access;

    InternalAuditResource(AuditAccess access) {
        this.access = access;
    }

    /** Returns 204 if the link covers the meeting, and 404 otherwise. */
    @GET
    public Response covers(
            @PathParam("id") UUID meetingId,
            @HeaderParam(AuditAccess.HEADER) @Nullable String secret) {
        access.meeting(secret, meetingId);
        return Response.noContent().build();
    }
}
