package com.rechain.dao.user.spaces.meeting.link;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.user.spaces.meeting.MeetingGuard;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Issues and counts the voting codes that are printed in the postal letters for a meeting. */
@Path("/api/v1/spaces/{idOrSlug}/meetings/{meetingId}/letter-codes")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: my role and office do not allow this")
@Problems("not-found: no such space or meeting that I may see")
public class LetterCodeResource {

    private final LetterCodes codes;
    private final MeetingGuard guard;
    private final CurrentCaller caller;

    LetterCodeResource(LetterCodes codes, MeetingGuard guard, CurrentCaller caller) {
        this.codes = codes;
        this.guard = guard;
        this.caller = caller;
    }

    /** The body of a request for the voting codes to print in postal letters. */
    public record LetterCodesRequest(
            @NotNull @Size(min = 1, max = 1000) List<@NotNull UUID> memberIds,
            @Schema(description = "Needed if one of them has a code, which then ends")
                    @Nullable Boolean reprint) {}

    /** How many printed voting codes were issued and used, for the minutes of a meeting. */
    @Schema(name = "LetterCodeCounts")
    public record CountsView(
            @Schema(description = "Members who got a code") int members,
            @Schema(description = "Codes that have replaced another") int reprints,
            @Schema(description = "Members whose code was used") long used) {
        static CountsView of(Collection<LetterCodes.Issued> all) {
            return new CountsView(
                    all.size(),
                    all.stream().mapToInt(one -> one.count() - 1).sum(),
                    all.stream().filter(LetterCodes.Issued::isUsed).count());
        }
    }

    @POST
    @Operation(
            operationId = "issueLetterCodes",
            summary = "Get the codes for the letters of a meeting",
            description =
                    "For owners, admins, the chair and the secretary. A code does what the link to the meeting does. Members who can sign in get none, and are left out. Each code is in the log of the space.")
    @APIResponseSchema(LetterCodesView.class)
    @Problems({"letter-code-exists", "space-closed"})
    @Problems("state-conflict: the notice is not sent, the meeting is over, or it is a rehearsal")
    public Response issue(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("meetingId") UUID meetingId,
            @NotNull @Valid LetterCodesRequest request) {
        Meeting meeting =
                MeetingGuard.requireUnderWay(
                        guard.forLeader(idOrSlug, meetingId), "Letters get no codes");
        return Ok.noStore(
                codes.issue(
                        meeting,
                        request.memberIds(),
                        Boolean.TRUE.equals(request.reprint()),
                        caller.require().userId()));
    }

    @GET
    @Operation(
            operationId = "countLetterCodes",
            summary = "How many codes were printed and used",
            description = "For members.")
    @APIResponseSchema(CountsView.class)
    public Response count(
            @PathParam("idOrSlug") String idOrSlug, @PathParam("meetingId") UUID meetingId) {
        return Ok.noStore(
                CountsView.of(
                        codes.issuedByMember(guard.forMember(idOrSlug, meetingId).id()).values()));
    }
}
