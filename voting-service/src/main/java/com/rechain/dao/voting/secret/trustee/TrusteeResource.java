package com.rechain.dao.voting.secret.trustee;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.voting.box.space.SpaceRoles;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

/** The HTTP routes of a space's trustees. Each change returns the updated trustees. */
@Path("/api/v1/spaces/{spaceId}/trustees")
@Tag(name = "trustees")
@Authenticated
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
@APIResponse(
        responseCode = "200",
        description = "The trustees",
        content = @Content(schema = @Schema(implementation = TrusteesView.class)))
@Problems("not-found: no such space, or you are no member of it")
@Problems("unavailable: the membership cannot be checked now")
public class TrusteeResource {
    private final TrusteeService trustees;
    private final Memberships members;
    private final UserServiceClient users;
    private final PrimaryFirstReads reads;
    private final SpaceRoles roles;
    private final TrusteeReminders reminders;
    private final CurrentCaller caller;

    TrusteeResource(
            TrusteeService trustees,
            Memberships members,
            UserServiceClient users,
            PrimaryFirstReads reads,
            SpaceRoles roles,
            TrusteeReminders reminders,
            CurrentCaller caller) {
        this.roles = roles;
        this.reminders = reminders;
        this.trustees = trustees;
        this.members = members;
        this.users = users;
        this.reads = reads;
        this.caller = caller;
    }

    /** The people who are to hold the key. */
    public record TrusteesRequest(
            @NotNull @Size(min = 2, max = 9) @Schema(description = "Members of the space")
                    List<@NotNull UUID> userIds,
            @NotNull
                    @Min(2)
                    @Schema(description = "How many of them must open a result; more than half")
                    Integer threshold) {}

    /** A trustee's message in the ceremony. */
    public record CeremonyRequest(
            @NotNull TrusteeGroup.Round round,
            @NotNull
                    @Size(max = 32_000)
                    @Schema(
                            description =
                                    "The cert, polynomial or voutput of Belenios 3.3.0, as JSON")
                    String message) {}

    @GET
    @Operation(
            operationId = "trustees",
            summary = "The trustees of a space, and how far their ceremony is")
    public Response read(@PathParam("spaceId") UUID spaceId) {
        return runWithRole(SpaceRole.MEMBER, spaceId, _ -> Optional.empty());
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "nameTrustees",
            summary = "Names trustees, and asks them to make their key",
            description =
                    "It ends an unfinished ceremony. The present trustees stay until the new one is over.")
    @Problems(
            "malformed-request: the people are not different members, or the threshold is"
                    + " not more than half of them and at most all")
    @Problems("forbidden: you are no owner or admin")
    public Response name(
            @PathParam("spaceId") UUID spaceId, @NotNull @Valid TrusteesRequest request) {
        return runWithRole(
                SpaceRole.ADMIN,
                spaceId,
                by ->
                        validate(spaceId, request)
                                .or(() ->
                                        trustees.appoint(
                                                spaceId,
                                                by,
                                                request.userIds(),
                                                request.threshold())));
    }

    @DELETE
    @Path("/{groupId}")
    @Operation(
            operationId = "dismissTrustees",
            summary = "Dismisses trustees, or ends their ceremony",
            description = "Votes that have opened still need them.")
    @Problems("forbidden: you are no owner or admin")
    public Response dismiss(
            @PathParam("spaceId") UUID spaceId, @PathParam("groupId") UUID groupId) {
        return runWithRole(SpaceRole.ADMIN, spaceId, _ -> trustees.dismiss(spaceId, groupId));
    }

    @PUT
    @Path("/{groupId}/message")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "sendCeremonyMessage",
            summary = "Sends my message of the present round")
    @Problems("malformed-request")
    @Problems("forbidden: you are not one of these trustees")
    @Problems("state-conflict: it is another round, or you have sent another message in it")
    @Problems("invalid-trustee-message")
    public Response send(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("groupId") UUID groupId,
            @NotNull @Valid CeremonyRequest request) {
        return runWithRole(
                SpaceRole.MEMBER,
                spaceId,
                userId ->
                        trustees.send(
                                spaceId, groupId, userId, request.round(), request.message()));
    }

    @POST
    @Path("/{groupId}/reminders")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            operationId = "remindOfCeremony",
            summary = "Asks a trustee again to take part in the ceremony")
    @Problems("malformed-request")
    @Problems("forbidden: you are no owner, admin or trustee")
    @Problems(
            "state-conflict: the ceremony does not wait for this person, or they were reminded in the last ten minutes")
    public Response remind(
            @PathParam("spaceId") UUID spaceId,
            @PathParam("groupId") UUID groupId,
            @NotNull @Valid TrusteeReminders.ReminderRequest request) {
        return runWithRole(
                SpaceRole.MEMBER,
                spaceId,
                by -> reminders.remindOfCeremony(spaceId, groupId, by, request.userId()));
    }

    private Response runWithRole(
            SpaceRole minRole, UUID spaceId, Function<UUID, Optional<Problem>> change) {
        UUID userId = caller.require().userId();
        Optional<Problem> refusal =
                roles.checkRole(
                                spaceId,
                                userId,
                                minRole,
                                "Only owners and admins name and dismiss trustees.")
                        .or(() -> change.apply(userId));
        return refusal.map(ProblemResponses::of)
                .orElseGet(() ->
                        Ok.privateNoStore(
                                new TrusteesView(
                                        view(spaceId, TrusteeGroup.State.READY, userId),
                                        view(spaceId, TrusteeGroup.State.FORMING, userId))));
    }

    private TrusteesView.@Nullable Group view(UUID spaceId, TrusteeGroup.State state, UUID reader) {
        return reads.read(connection -> TrusteeRows.newest(connection, spaceId, state))
                .map(group ->
                        TrusteesView.Group.of(
                                group,
                                reader,
                                id -> members.find(spaceId, id) instanceof Membership.NotMember))
                .orElse(null);
    }

    private Optional<Problem> validate(UUID spaceId, TrusteesRequest request) {
        List<UUID> ids = request.userIds();
        if (request.threshold() > ids.size()) {
            return malformed("threshold", "of-trustees", "No more can be needed than are named.");
        }
        if (request.threshold() * 2 <= ids.size()) {
            return malformed(
                    "threshold",
                    "above-half",
                    "More than half must be needed. Otherwise two halves could each open other totals.");
        }
        List<Membership> all =
                ids.stream().distinct().map(id -> users.membership(spaceId, id)).toList();
        if (all.contains(new Membership.Unknown())) {
            return Optional.of(SpaceRoles.membershipUnavailable());
        }
        return all.size() < ids.size() || all.contains(new Membership.NotMember())
                ? malformed("userIds", "members", "Name different members of this space.")
                : Optional.empty();
    }

    private static Optional<Problem> malformed(String field, String rule, String message) {
        return Optional.of(PlatformProblem.malformed(field, rule, message));
    }
}
