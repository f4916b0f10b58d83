package com.rechain.dao.user.spaces.token;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.token.TokenDelegation;
import com.rechain.dao.user.chain.tracking.TokenService;
import com.rechain.dao.user.spaces.core.kind.SpacePolicy.Feature;
import com.rechain.dao.user.spaces.core.space.founding.CreateSpaceRequest;
import com.rechain.dao.user.spaces.core.space.founding.NewSpace;
import com.rechain.dao.user.spaces.core.space.founding.SpaceFounding;
import com.rechain.dao.user.spaces.core.space.founding.TokenRequest;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import com.rechain.dao.user.spaces.core.template.Joining;
import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Looks up the ERC-20 token of a new space, and derives the values of the space from it. */
@ApplicationScoped
class TokenFounding implements SpaceFounding, ForTokenSpaces {
    private static final String BURN_ADDRESS = "0x000000000000000000000000000000000000dead";

    private final Chains chains;
    private final TokenService tokens;
    private final TokenPolicy policy;

    TokenFounding(Chains chains, TokenService tokens, TokenPolicy policy) {
        this.chains = chains;
        this.tokens = tokens;
        this.policy = policy;
    }

    @Override
    public Supplier<NewSpace> prepare(CreateSpaceRequest request, UUID founder) {
        NewSpace space = request.space();
        TokenRequest wanted = Objects.requireNonNull(request.token());
        if (space.template() != null && space.template() != SpaceTemplate.TOKEN_COMMUNITY) {
            throw new ProblemException(
                    PlatformProblem.malformed(
                            "template",
                            "token",
                            "A space with a token has the template TOKEN_COMMUNITY."));
        }
        policy.requireIf(space.visibility() != Visibility.PUBLIC, Feature.RESTRICTED_ACCESS);
        policy.requireIf(space.joining() != Joining.OPEN, Feature.RESTRICTED_ACCESS);
        policy.requireIf(request.weightDecimals() != null, Feature.CUSTOM_DECIMALS);
        policy.requireIf(Boolean.FALSE.equals(request.joinWithoutWeight()), Feature.MEMBER_WEIGHTS);
        Chain chain = chains.require(wanted.chainId(), "token.chainId");
        Token token =
                tokens.track(
                        chain,
                        ChainAddresses.require("token.contract", wanted.contract(), chain.id()),
                        founder,
                        "token.contract");
        return () -> withToken(space, wanted, token, chain.leadSeconds());
    }

    /** The token's symbol is the unit of the weights, unless the request names another. */
    private static NewSpace withToken(
            NewSpace space, TokenRequest wanted, Token token, long leadSeconds) {
        TokenRule rule = rule(wanted, token, leadSeconds);
        String symbol = token.facts().symbol();
        String unit = space.scale().unit();
        return new NewSpace(
                space.slug(),
                space.name(),
                space.about(),
                space.visibility(),
                space.joining(),
                /* joinWithoutWeight= */ true,
                /* ballotLinks= */ false,
                SpaceTemplate.TOKEN_COMMUNITY,
                space.timeZone(),
                space.countRepresented(),
                new WeightScale(
                        rule.weightDecimals(), unit != null || symbol.isEmpty() ? unit : symbol),
                rule,
                wanted.proposalThreshold());
    }

    /** Builds the token rule of the space. Throws if the token or a field is refused. */
    private static TokenRule rule(TokenRequest wanted, Token token, long leadSeconds) {
        if (token.refusal() != null) {
            throw token.refusal().toException("token.contract");
        }
        TokenDelegation usual =
                token.facts().delegates() ? TokenDelegation.TOKEN : TokenDelegation.NONE;
        TokenDelegation chosen = wanted.delegation() == null ? usual : wanted.delegation();
        chosen.refusal(token, "token.delegation")
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
        List<String> addresses =
                wanted.excluded() == null
                        ? List.of(BURN_ADDRESS, token.contract().hex())
                        : wanted.excluded();
        return new TokenRule(
                token.chainId(),
                token.contract().hex(),
                token.facts().decimals(),
                token.weightDecimals(),
                wanted.minimum() == null ? BigInteger.ZERO : new BigInteger(wanted.minimum()),
                IntStream.range(0, addresses.size())
                        .mapToObj(i ->
                                ChainAddresses.require(
                                                "token.excluded[" + i + "]",
                                                addresses.get(i),
                                                wanted.chainId())
                                        .hex())
                        .distinct()
                        .sorted()
                        .toList(),
                chosen.toRuleDelegation(),
                leadSeconds);
    }
}
