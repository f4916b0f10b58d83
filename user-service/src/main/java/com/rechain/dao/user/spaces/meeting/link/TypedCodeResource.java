package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeResponses;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Exchanges the code printed in a postal letter for the member's personal meeting link. */
@Path("/api/v1/letter-codes")
@Tag(name = "links")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class TypedCodeResource {

    private final MeetingLinkExchange links;

    TypedCodeResource(MeetingLinkExchange links) {
        this.links = links;
    }

    /** A code as it was typed or scanned. */
    public record LetterCodeRequest(
            @Schema(
                            examples = "7K2M-9QXD-4TBW-H3RC",
                            maxLength = 100,
                            description = "Case, blanks and hyphens do not matter")
                    @NotNull
                    @Size(max = 100)
                    String code) {

        /** Omits the code to keep it out of logs. */
        @Override
        public String toString() {
            return "LetterCodeRequest";
        }
    }

    @POST
    @Operation(
            operationId = "redeemLetterCode",
            summary = "Get the link that the code of a letter stands for",
            description = "This changes nothing.")
    @APIResponseSchema(MeetingLink.class)
    @Problems("not-found: no letter has this code")
    @Problems("link-closed: the letter was printed again, or the membership has ended")
    public Response redeem(@NotNull @Valid LetterCodeRequest request) {
        LetterCode code = LetterCode.parse(request.code()).orElse(null);
        if (code == null) {
            return ProblemResponses.of(
                    PlatformProblem.MALFORMED_REQUEST
                            .with("A code has 16 letters and digits.")
                            .because("code", "form", "must have 16 letters and digits"));
        }
        return LinkExchangeResponses.of(links.redeem(code));
    }
}
