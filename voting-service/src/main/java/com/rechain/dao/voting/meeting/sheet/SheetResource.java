package com.rechain.dao.voting.meeting.sheet;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.access.CacheableResponses;
import com.rechain.dao.voting.box.electorate.invitee.InviteeService;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import com.rechain.dao.voting.meeting.access.MeetingFloorAccess;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The HTTP routes by which officers enter the paper ballots of a vote. */
@Path("/api/v1/meetings/{id}/floor/sheets/{proposalId}")
@Tag(name = "meetings")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("not-found: no such meeting or vote, or you may not see it")
@Problems("forbidden: you do not hold the office")
public class SheetResource {

    private final MeetingFloorAccess access;
    private final BallotBoxes boxes;
    private final TellerSheetService sheets;
    private final TellerSheetLifecycle steps;
    private final InviteeService invitees;

    SheetResource(
            MeetingFloorAccess access,
            BallotBoxes boxes,
            TellerSheetService sheets,
            TellerSheetLifecycle steps,
            InviteeService invitees) {
        this.access = access;
        this.boxes = boxes;
        this.sheets = sheets;
        this.steps = steps;
        this.invitees = invitees;
    }

    @GET
    @Operation(
            operationId = "getSheet",
            summary = "The tellers' sheet of a vote",
            description = "For officers and admins. It also lists who has no ballot.")
    @APIResponseSchema(value = SheetView.class, responseDescription = "The sheet")
    @Problems("sheet-closed: the meeting has no paper")
    public Response sheet(
            @PathParam("id") UUID meetingId, @PathParam("proposalId") UUID proposalId) {
        return runAndRespond(
                access.requireOfficerOrAdmin(meetingId),
                proposalId,
                (box, _) -> {
                    invitees.tryToAdmitAll(box);
                    return Optional.empty();
                });
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "saveSheet",
            summary = "Enters paper ballots or a show of hands",
            description =
                    "For officers, from the opening of the vote until the sheet is confirmed. An edit voids a hand-over. A sheet has at most 5,000 rows, and a request at most 128 KB.")
    @APIResponseSchema(value = SheetView.class, responseDescription = "The sheet")
    @Problems({"sheet-changed, with version", "sheet-not-due", "sheet-closed", "invalid-sheet"})
    public Response save(
            @PathParam("id") UUID meetingId,
            @PathParam("proposalId") UUID proposalId,
            @NotNull @Valid SheetRequest request) {
        return runAndRespond(
                access.requireOfficer(meetingId),
                proposalId,
                (box, floor) -> {
                    invitees.tryToAdmitAll(box);
                    return sheets.save(box, floor.journal(), access.userId(), request);
                });
    }

    @POST
    @Path("/handover")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "handOverSheet",
            summary = "Hands a sheet over to a second officer",
            description =
                    "For officers, once the vote has closed. The log will name you as the one who entered it. The chair and the secretary can also hand over a sheet whose rows were all removed: that asks to count without paper.")
    @APIResponseSchema(value = SheetView.class, responseDescription = "The sheet")
    @Problems({"sheet-changed, with version", "sheet-not-due", "sheet-closed", "invalid-sheet"})
    public Response handOver(
            @PathParam("id") UUID meetingId,
            @PathParam("proposalId") UUID proposalId,
            @NotNull @Valid SheetRequest.SheetVersion seen) {
        return runAndRespond(
                access.requireOfficer(meetingId),
                proposalId,
                (box, floor) -> steps.handOver(box, floor, access.userId(), seen.version()));
    }

    @POST
    @Path("/confirmation")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "confirmSheet",
            summary = "Confirms a sheet, so that the vote is counted",
            description =
                    "It goes into the public log, and cannot be undone. Each row becomes a ballot, unless its voter has cast one. If all rows were removed, the vote is counted without paper.")
    @APIResponseSchema(value = SheetView.class, responseDescription = "The sheet")
    @Problems({"forbidden: you are no officer", "second-officer-needed: you have handed it over"})
    @Problems({
        "sheet-changed, with version",
        "sheet-not-handed-over",
        "sheet-closed",
        "invalid-sheet"
    })
    public Response confirm(
            @PathParam("id") UUID meetingId,
            @PathParam("proposalId") UUID proposalId,
            @NotNull @Valid SheetRequest.SheetVersion seen) {
        return runAndRespond(
                access.requireOfficer(meetingId),
                proposalId,
                (box, floor) -> steps.confirm(box, floor, access.userId(), seen.version()));
    }

    @POST
    @Path("/waiver")
    @Operation(
            operationId = "waiveSheet",
            summary = "Counts a closed vote without paper",
            description =
                    "For the chair and the secretary, if the sheet never had a row. The log names you. Any other sheet is emptied, handed over and confirmed.")
    @APIResponseSchema(value = SheetView.class, responseDescription = "The sheet")
    @Problems("second-officer-needed: the sheet has had rows")
    @Problems({"sheet-not-empty", "sheet-not-due", "sheet-closed"})
    public Response waive(
            @PathParam("id") UUID meetingId, @PathParam("proposalId") UUID proposalId) {
        return runAndRespond(
                access.requireLeader(meetingId),
                proposalId,
                (box, floor) -> steps.waive(box, floor, access.userId()));
    }

    /** Runs a step, and responds with its error or with the updated sheet. */
    private Response runAndRespond(
            MeetingFloorState floor,
            UUID proposalId,
            BiFunction<Box, MeetingFloorState, Optional<Problem>> step) {
        Box box =
                floor.meeting().vote(proposalId).flatMap(_ -> boxes.find(proposalId)).orElse(null);
        if (box == null) {
            return CacheableResponses.noProposal();
        }
        return TellerSheetRefusals.when(
                        !box.rules().allowsPaper(),
                        VotingProblem.SHEET_CLOSED,
                        "The notice of this meeting does not allow paper.")
                .or(() -> step.apply(box, floor))
                .map(ProblemResponses::of)
                .orElseGet(
                        () -> Ok.privateNoStore(SheetView.of(sheets.read(box, floor.journal()))));
    }
}
