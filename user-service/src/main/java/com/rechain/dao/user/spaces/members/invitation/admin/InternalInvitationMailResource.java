package com.rechain.dao.user.spaces.members.invitation.admin;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.user.spaces.members.invitation.InvitationMailStates;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;

/** Lets notification-service report the mails about invitations that it could not deliver. */
@Path("/internal/v1/invitation-mails")
@InternalOnly
@RunOnVirtualThread
public class InternalInvitationMailResource {
    private final InvitationMailStates states;

    InternalInvitationMailResource(InvitationMailStates states) {
        this.states = states;
    }

    /** The delivery state of the mails with these links. */
    public record MailReportRequest(
            @NotNull @Pattern(regexp = "DELAYED|SENT|REFUSED|GIVEN_UP|TURNED_OFF|UNSUBSCRIBED")
                    String state,
            @NotNull @Size(min = 1, max = 1000) List<@NotNull UUID> linkIds) {}

    @POST
    public Response report(@NotNull @Valid MailReportRequest request) {
        states.report(request.state(), request.linkIds());
        return Response.noContent().build();
    }
}
