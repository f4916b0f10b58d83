package com.rechain.dao.user.spaces.members.invitation.answer;

import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.roster.MemberView;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.AlreadyMember;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Banned;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Closed;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Declined;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.Joined;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.NeedsOwnInvitation;
import com.rechain.dao.user.spaces.members.invitation.answer.AnswerOutcome.UnknownInvitation;
import jakarta.ws.rs.core.Response;

/** Maps the result of accepting or declining an invitation to an HTTP response. */
final class AnswerResponses {
    private AnswerResponses() {}

    static Response of(AnswerOutcome outcome) {
        return switch (outcome) {
            case Joined(MemberView member) ->
                    Response.status(Response.Status.CREATED).entity(member).build();
            case AlreadyMember(MemberView member) -> Response.ok(member).build();
            case Declined() -> Response.noContent().build();
            case Closed() -> ProblemResponses.of(closed());
            case Banned() -> ProblemResponses.of(banned());
            case NeedsOwnInvitation() -> ProblemResponses.of(removed());
            case UnknownInvitation() ->
                    ProblemResponses.of(
                            PlatformProblem.NOT_FOUND.with("There is no such invitation for you."));
        };
    }

    static Problem closed() {
        return UserProblem.INVITATION_CLOSED.with(
                "It has expired, or was answered, replaced or revoked. Use your latest invitation, or ask for a new one.");
    }

    static Problem removed() {
        return UserProblem.JOINING_BY_INVITATION.with(
                "You were removed from this space. Ask an owner for an invitation of your own.");
    }

    static Problem banned() {
        return UserProblem.USER_BANNED.with("You are banned from this space.");
    }
}
