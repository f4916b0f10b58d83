package com.rechain.dao.user.spaces.members.ballotlink;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.identity.link.LinkState;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeOutcome.Granted;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeOutcome.Revoked;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeOutcome.SignInNeeded;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeOutcome.Unknown;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeOutcome.VoteOver;
import jakarta.ws.rs.core.Response;

/** Maps the result of presenting a personal link or a printed code to an HTTP response. */
public final class LinkExchangeResponses {

    private LinkExchangeResponses() {}

    public static Response of(LinkExchangeOutcome outcome) {
        return switch (outcome) {
            case Granted(Record access) -> Ok.noStore(access);
            case Unknown() ->
                    ProblemResponses.of(PlatformProblem.NOT_FOUND.with("There is no such link."));
            case Revoked() ->
                    closed(
                            LinkState.REVOKED,
                            "The link has ended. Sign in to vote, or use your newest mail or letter.");
            case VoteOver() -> closed(LinkState.EXPIRED, "The vote is over.");
            case SignInNeeded() ->
                    ProblemResponses.of(UserProblem.FULL_SIGN_IN_REQUIRED.with("Sign in to vote."));
        };
    }

    private static Response closed(LinkState state, String detail) {
        return ProblemResponses.of(UserProblem.LINK_CLOSED.with(detail).and("state", state.name()));
    }
}
