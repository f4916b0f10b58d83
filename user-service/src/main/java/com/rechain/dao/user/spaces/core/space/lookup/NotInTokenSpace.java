package com.rechain.dao.user.spaces.core.space.lookup;

import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.weight.Weight;
import org.jspecify.annotations.Nullable;

/**
 * The things that a token space refuses, because they would take the place of the chain or of a
 * wallet.
 */
public enum NotInTokenSpace {
    WEIGHTS("The token gives the weights of this space, so they cannot be set."),
    DECIMALS("The supply of the token decides the decimals of weights."),
    DELEGATIONS("Holders delegate on the chain, by a transaction of their wallet."),
    BALLOT_LINKS("Wallets sign the ballots of this space, so links in mails cannot vote."),
    ADDRESSLESS("Only wallets vote in this space, so it has no members without an address."),
    ACCESS("Anyone can buy a token, so its space is public and open to all."),
    PAST_WEIGHTS("Earlier weights of holders are in the electorate of each vote.");

    private final String detail;

    NotInTokenSpace(String detail) {
        this.detail = detail;
    }

    /** Throws {@code not-in-token-space} if the space has a token. */
    public void refuseIn(SpaceView space) {
        refuseIf(space.token() != null);
    }

    /** Throws {@code not-in-token-space} if a request to a token space asks for this. */
    public void refuseIf(boolean isAsked) {
        if (isAsked) {
            throw new ProblemException(UserProblem.NOT_IN_TOKEN_SPACE.with(detail));
        }
    }

    /** Refuses a weight above 0 for a member of a token space. */
    public static void refuseWeight(SpaceView space, @Nullable Weight weight) {
        if (weight != null && !weight.isZero()) {
            WEIGHTS.refuseIn(space);
        }
    }
}
