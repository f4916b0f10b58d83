package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingForm;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP routes by which officers enter the ballot letters of a postal meeting. */
@Path("/api/v1/meetings/{id}/floor/letters/{memberId}")
@Tag(name = "meetings")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no such meeting, or you may not see it")
@Problems("forbidden: you are no officer")
@Problems("sheet-closed: the meeting is not postal, or has no paper")
public class PaperLetterResource {

    private final MeetingFloorAccess access;
    private final PaperLetters letters;

    PaperLetterResource(MeetingFloorAccess access, PaperLetters letters) {
        this.access = access;
        this.letters = letters;
    }

    @GET
    @Operation(
            operationId = "getPaperLetter",
            summary = "A member's letter, as officers have entered it",
            description = "For officers and admins.")
    @APIResponseSchema(value = PaperLetter.class, responseDescription = "The letter")
    public Response letter(@PathParam("id") UUID meetingId, @PathParam("memberId") UUID memberId) {
        return runAndRespond(
                access.requireOfficerOrAdmin(meetingId).meeting(), memberId, Optional::empty);
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "savePaperLetter",
            summary = "Enters a member's letter on the sheets of all items",
            description =
                    "For officers. It counts once each sheet is handed over and confirmed. Secret items take an urn on their sheet instead.")
    @APIResponseSchema(value = PaperLetter.class, responseDescription = "The letter")
    @Problems("invalid-sheet")
    public Response save(
            @PathParam("id") UUID meetingId,
            @PathParam("memberId") UUID memberId,
            @NotNull @Valid PaperLetterRequest request) {
        Meeting meeting = access.requireOfficer(meetingId).meeting();
        return runAndRespond(
                meeting, memberId, () -> letters.save(meeting, memberId, access.userId(), request));
    }

    private Response runAndRespond(
            Meeting meeting, UUID memberId, Supplier<Optional<Problem>> step) {
        return TellerSheetRefusals.when(
                        meeting.details().form() != MeetingForm.POSTAL
                                || !meeting.details().paper(),
                        VotingProblem.SHEET_CLOSED,
                        "Only a postal meeting that allows paper takes letters.")
                .or(step)
                .map(ProblemResponses::of)
                .orElseGet(() -> Ok.privateNoStore(letters.read(meeting, memberId)));
    }
}
