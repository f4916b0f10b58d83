package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeResponses;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Exchanges the link to a meeting for an access token, over HTTP. */
@Path("/api/v1/meeting-links")
@Tag(name = "links")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class MeetingLinkResource {

    private final MeetingLinkExchange links;

    MeetingLinkResource(MeetingLinkExchange links) {
        this.links = links;
    }

    @POST
    @Operation(
            operationId = "openMeetingLink",
            summary = "Get an access token for one meeting",
            description =
                    "Takes a personal link, as often as needed. A member with an address is told of the first use of a letter's code. For 400 days after the minutes are finished, the token reads them and the results.")
    @APIResponseSchema(MeetingAccessView.class)
    @Problems("full-sign-in-required: the space requires it, or the account has a second factor")
    @Problems("not-found")
    @Problems("link-closed, with state: EXPIRED if the meeting is long over, else REVOKED")
    public Response open(@NotNull @Valid MeetingLink link) {
        return LinkExchangeResponses.of(links.exchange(link));
    }
}
