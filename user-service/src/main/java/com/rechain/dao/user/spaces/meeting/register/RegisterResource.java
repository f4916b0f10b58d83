package com.rechain.dao.user.spaces.meeting.register;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.shared.text.PlainText;
import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.core.register.MemberDetailsStore;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.meeting.MeetingGuard;
import com.rechain.dao.user.spaces.meeting.link.LetterCodes;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Shows the officers of a meeting who belongs to the space, and lets them admit invitees. */
@Path("/api/v1/spaces/{idOrSlug}/meetings/{meetingId}")
@Tag(name = "spaces")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@Problems("forbidden: only owners, admins and the officers of the meeting may")
@Problems("not-found: no such space, meeting or invitation that I may see")
public class RegisterResource {

    private final MeetingRegisterLookup register;
    private final DeskAdmissions admissions;
    private final LetterCodes codes;
    private final MeetingGuard guard;
    private final CurrentCaller caller;
    private final MemberDetailsStore details;

    RegisterResource(
            MeetingRegisterLookup register,
            DeskAdmissions admissions,
            LetterCodes codes,
            MeetingGuard guard,
            CurrentCaller caller,
            MemberDetailsStore details) {
        this.details = details;
        this.register = register;
        this.admissions = admissions;
        this.codes = codes;
        this.guard = guard;
        this.caller = caller;
    }

    /** Identifies the invitee at the check-in desk. */
    public record DeskAdmissionRequest(
            @NotNull UUID invitationId,
            @Schema(
                            examples = "Finn Berg",
                            maxLength = 100,
                            description = "Needed and used only if the invitation has none")
                    @PlainText(min = 1, max = 100)
                    @Nullable String name) {

        public DeskAdmissionRequest {
            name = name == null ? null : WrittenText.cleanLine(name);
        }
    }

    @GET
    @Path("/register")
    @Operation(
            operationId = "getRegister",
            summary = "The members and invitees, for the officers of a meeting",
            description =
                    "A page has up to 1,000 members, sorted by id. The last page has the invitees too.")
    @APIResponseSchema(RegisterView.class)
    public Response register(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("meetingId") UUID meetingId,
            @QueryParam("cursor") @Nullable String cursor) {
        Meeting meeting = guard.forOfficer(idOrSlug, meetingId);
        MeetingRegisterLookup.Part part =
                register.pageAfter(meeting.spaceId(), Cursor.after(cursor));
        Map<UUID, MemberDetails> detailsByPerson =
                details.findAll(
                        meeting.spaceId(),
                        part.items().stream().map(RegisterView.Entry::id).toList());
        boolean printsLetters = guard.leads(meeting);
        Map<UUID, LetterCodes.Issued> issued = codes.issuedByMember(meetingId);
        List<RegisterView.Entry> items = new ArrayList<>();
        for (RegisterView.Entry one : part.items()) {
            MemberDetails own = detailsByPerson.getOrDefault(one.id(), MemberDetails.NONE);
            items.add(one.with(issued.get(one.id()), own, printsLetters));
        }
        String next = part.next() == null ? null : Cursor.encode(part.next());
        return Ok.noStore(new RegisterView(items, next, part.weightDecimals(), part.weightUnit()));
    }

    @POST
    @Path("/admissions")
    @Operation(
            operationId = "admitInvitee",
            summary = "Make an invitee a member, to check them in or to enter a proxy",
            description =
                    "The member gets the weight of the invitation and its place in running votes. An invited account joins as itself. Others become members without an address, whose invitation still works: it takes the membership over. If the invitation was accepted before, the answer has that member.")
    @APIResponseSchema(MemberView.class)
    @Problems({"invitation-closed", "space-closed", "space-limit-reached"})
    @Problems("state-conflict: the notice is not sent, the meeting is over, or it is a rehearsal")
    public Response admit(
            @PathParam("idOrSlug") String idOrSlug,
            @PathParam("meetingId") UUID meetingId,
            @NotNull @Valid DeskAdmissionRequest request) {
        UUID spaceId =
                MeetingGuard.requireUnderWay(
                                guard.forOfficer(idOrSlug, meetingId),
                                "An invited person cannot be checked in")
                        .spaceId();
        return Response.ok(
                        admissions.admit(
                                spaceId,
                                request.invitationId(),
                                request.name(),
                                caller.require().userId()))
                .build();
    }
}
