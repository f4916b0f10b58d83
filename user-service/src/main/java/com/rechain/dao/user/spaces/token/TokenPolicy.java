package com.rechain.dao.user.spaces.token;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy;
import com.rechain.dao.user.spaces.core.weight.Weight;
import jakarta.enterprise.context.ApplicationScoped;

/** Rejects the features that make no sense in a space whose weights come from an ERC-20 token. */
@ApplicationScoped
class TokenPolicy implements SpacePolicy, ForTokenSpaces {
    private final Chains chains;

    TokenPolicy(Chains chains) {
        this.chains = chains;
    }

    @Override
    public void require(Feature feature) {
        throw UserProblem.NOT_IN_TOKEN_SPACE.exception(whyNot(feature));
    }

    private static String whyNot(Feature feature) {
        return switch (feature) {
            case MEMBER_WEIGHTS ->
                    "The token gives the weights of this space, so they cannot be set.";
            case CUSTOM_DECIMALS -> "The supply of the token decides the decimals of weights.";
            case DELEGATIONS -> "Holders delegate on the chain, by a transaction of their wallet.";
            case BALLOT_LINKS ->
                    "Wallets sign the ballots of this space, so links in mails cannot vote.";
            case MEMBERS_WITHOUT_EMAIL ->
                    "Only wallets vote in this space, so it has no members without an address.";
            case RESTRICTED_ACCESS ->
                    "Anyone can buy a token, so its space is public and open to all.";
            case PAST_WEIGHTS -> "Earlier weights of holders are in the electorate of each vote.";
        };
    }

    @Override
    public boolean isAvailable() {
        return !chains.isEmpty();
    }

    @Override
    public Weight founderWeight(WeightScale scale) {
        return Weight.ZERO;
    }

    @Override
    public boolean recordsJoinsInLedger() {
        return false;
    }

    @Override
    public boolean listsAdmins() {
        return true;
    }
}
