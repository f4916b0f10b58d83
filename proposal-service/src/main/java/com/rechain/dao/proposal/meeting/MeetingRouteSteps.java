package com.rechain.dao.proposal.meeting;

import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.auth.Caller;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.idempotency.IdempotencyKeys;
import com.rechain.dao.platform.storage.idempotency.IdempotentRequest;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.access.ProposalAccess;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import com.rechain.dao.proposal.space.permission.PermissionOutcome;
import com.rechain.dao.proposal.space.permission.SpacePermissions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Shared steps of the meeting routes: checks the caller's access, and builds the response. */
@ApplicationScoped
public class MeetingRouteSteps {

    public static final String PATH = "/api/v1/meetings";

    private final MeetingLifecycle meetings;
    private final ProposalAccess access;
    private final SpacePermissions spaces;
    private final IdempotencyKeys idempotency;
    private final CurrentCaller caller;

    MeetingRouteSteps(
            MeetingLifecycle meetings,
            ProposalAccess access,
            SpacePermissions spaces,
            IdempotencyKeys idempotency,
            CurrentCaller caller) {
        this.meetings = meetings;
        this.access = access;
        this.spaces = spaces;
        this.idempotency = idempotency;
        this.caller = caller;
    }

    /** The calling member, and the meeting as it was read before locking. */
    public record AdmittedCall(Participant by, Meeting meeting) {}

    /**
     * The caller as a member of a space. It may ask user-service, so call it before the
     * transaction.
     */
    public Participant member(UUID spaceId) {
        Caller person = caller.require();
        return switch (spaces.admit(spaceId, person.userId(), SpaceRole.MEMBER)) {
            case PermissionOutcome.Admitted(SpaceRole role) ->
                    new Participant(person.userId(), role, !person.hasBallotLink());
            case PermissionOutcome.Refused(Problem problem) -> throw new ProblemException(problem);
        };
    }

    /**
     * Throws 404 if the caller may not see the meeting. Visibility follows the space, but only
     * admins see a draft, and only members see a rehearsal (a practice meeting).
     */
    public void requireVisible(Meeting meeting) {
        if (!seesSpace(meeting.spaceId())
                || (meeting.state() == MeetingState.DRAFT
                        && !hasRole(meeting.spaceId(), SpaceRole.ADMIN))
                || (meeting.isRehearsal()
                        && (meeting.state() == MeetingState.CANCELED
                                || !hasRole(meeting.spaceId(), SpaceRole.MEMBER)))) {
            throw MeetingRefusals.noMeeting(meeting.id());
        }
    }

    public boolean seesSpace(UUID spaceId) {
        return switch (access.ofSpace(spaceId, caller.userId().orElse(null))) {
            case OPEN, MEMBERS -> true;
            case HIDDEN -> false;
            case UNKNOWN -> throw new ProblemException(ProposalProblem.membershipUnknown());
        };
    }

    /** Whether the caller is known to have at least this role. */
    public boolean hasRole(UUID spaceId, SpaceRole least) {
        return caller.userId()
                .filter(userId ->
                        spaces.admit(spaceId, userId, least) instanceof PermissionOutcome.Admitted)
                .isPresent();
    }

    /** Loads the meeting, and requires the caller to be a member who may see it. */
    public AdmittedCall admit(UUID id) {
        Meeting meeting = meetings.require(id);
        requireVisible(meeting);
        return new AdmittedCall(member(meeting.spaceId()), meeting);
    }

    /** Like {@link #admit}, but also refuses a closed space. For requests that add text. */
    public AdmittedCall admitToOpen(UUID id) {
        AdmittedCall call = admit(id);
        spaces.refusalIfClosed(call.meeting().spaceId()).ifPresent(MeetingRefusals::refuse);
        return call;
    }

    /** Applies a use case, and responds with the meeting. */
    public Response change(UUID id, Consumer<MeetingChange> useCase) {
        return ok(meetings.change(id, useCase));
    }

    /** Applies a use case and responds with the meeting, unless {@code If-Match} is stale. */
    public Response change(UUID id, @Nullable String ifMatch, Consumer<MeetingChange> useCase) {
        return change(
                id,
                change -> {
                    change.requireVersion(new IfMatch(ifMatch));
                    useCase.accept(change);
                });
    }

    /** Runs the action once per {@code Idempotency-Key}, and replays its response afterwards. */
    public Response once(
            UUID scopeId,
            @Nullable String key,
            String operation,
            @Nullable Object body,
            Supplier<Response> action) {
        return idempotency.once(
                IdempotentRequest.of(scopeId, caller.require().userId(), key, operation, body),
                action);
    }

    public static Response ok(Meeting meeting) {
        return Response.ok(meeting).header(HttpHeaders.ETAG, etag(meeting)).build();
    }

    public static String etag(Meeting meeting) {
        return "\"" + meeting.version() + "\"";
    }
}
