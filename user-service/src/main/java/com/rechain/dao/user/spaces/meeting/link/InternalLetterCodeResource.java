package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.UUID;

/** Reports to voting-service how many printed voting codes a meeting issued, for its minutes. */
@Path("/internal/v1/spaces/{spaceId}/meetings/{meetingId}/letter-codes")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalLetterCodeResource {
    private final LetterCodes codes;

    InternalLetterCodeResource(LetterCodes codes) {
        this.codes = codes;
    }

    @GET
    public LetterCodeResource.CountsView count(@PathParam("meetingId") UUID meetingId) {
        return LetterCodeResource.CountsView.of(codes.issuedByMember(meetingId).values());
    }
}
