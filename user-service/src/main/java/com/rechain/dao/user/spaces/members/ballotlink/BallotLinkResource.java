package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.platform.openapi.Problems;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Exchanges the link in a mail about a vote for an access token, over HTTP. */
@Path("/api/v1/ballot-links")
@Tag(name = "links")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class BallotLinkResource {
    private final BallotLinkExchange links;

    BallotLinkResource(BallotLinkExchange links) {
        this.links = links;
    }

    /** The two parts of the link {@code /p/{proposalId}/ballot#{token}}. */
    public record BallotLinkRequest(
            @Schema(required = true) @NotNull UUID proposalId,
            @Schema(
                            required = true,
                            examples = "the-token-from-the-mail",
                            maxLength = 100,
                            description = "What follows the # in the link")
                    @NotNull
                    @Size(max = 100)
                    String token,
            @Schema(
                            description =
                                    "For 90 days after the vote, gives a token for its result instead of 410")
                    @Nullable Boolean orResult) {
        /** Omits the link token to keep it out of logs. */
        @Override
        public String toString() {
            return "BallotLinkRequest[" + proposalId + "]";
        }
    }

    @POST
    @Operation(
            operationId = "openBallotLink",
            summary = "Get an access token for one ballot",
            description =
                    "Takes the personal link of a mail about a vote, as often as needed until the vote closes. This changes nothing.")
    @APIResponseSchema(BallotAccessView.class)
    @Problems("full-sign-in-required: the space requires it, or the account has a second factor")
    @Problems("not-found")
    @Problems("link-closed, with state: EXPIRED if the vote is over, else REVOKED")
    public Response open(@NotNull @Valid BallotLinkRequest request) {
        return LinkExchangeResponses.of(
                links.exchange(
                        request.proposalId(),
                        request.token(),
                        Boolean.TRUE.equals(request.orResult())));
    }
}
