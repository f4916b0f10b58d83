package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Gives notification-service the links for the mails about a vote. */
@Path("/internal/v1/ballot-links")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalBallotLinkResource {
    private final BallotLinks links;

    InternalBallotLinkResource(BallotLinks links) {
        this.links = links;
    }

    /** The vote, and at most a thousand people who get a mail about it. */
    public record LinksRequest(
            @NotNull UUID spaceId,
            @NotNull UUID proposalId,
            @NotNull @Size(max = 1000) List<@NotNull UUID> accountIds) {}

    /** The path of each account's link, relative to the public base URL. */
    public record LinksView(Map<UUID, String> paths) {
        /** Omits the paths to keep their tokens out of logs. */
        @Override
        public String toString() {
            return "LinksView[" + paths.size() + "]";
        }
    }

    @POST
    public Response links(@NotNull @Valid LinksRequest request) {
        return Ok.noStore(
                new LinksView(
                        links.paths(
                                request.spaceId(),
                                request.proposalId(),
                                "/p/" + request.proposalId() + "/ballot",
                                request.accountIds())));
    }
}
