package com.rechain.dao.user.spaces.core.space.founding;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.chain.Addresses;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.Chains;
import com.rechain.dao.user.chain.token.Token;
import com.rechain.dao.user.chain.tracking.TokenService;
import com.rechain.dao.user.spaces.core.space.lookup.NotInTokenSpace;
import com.rechain.dao.user.spaces.core.space.lookup.Visibility;
import com.rechain.dao.user.spaces.core.template.Joining;
import com.rechain.dao.user.spaces.core.template.SpaceTemplate;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import java.util.function.Supplier;

/** Turns the request for a space into its values, for which a token may have to be looked up. */
@ApplicationScoped
public class Founding {
    private final Chains chains;
    private final TokenService tokens;

    Founding(Chains chains, TokenService tokens) {
        this.chains = chains;
        this.tokens = tokens;
    }

    /**
     * Calls the nodes now, outside a transaction. The supplier judges the token, so a repeated
     * request gets its stored answer even if the token was refused since.
     */
    public Supplier<NewSpace> prepare(CreateSpaceRequest request, UUID founder) {
        NewSpace space = request.space();
        TokenRequest wanted = request.token();
        if (wanted == null) {
            return () -> space;
        }
        if (space.template() != null && space.template() != SpaceTemplate.TOKEN_COMMUNITY) {
            throw new ProblemException(
                    PlatformProblem.malformed(
                            new FieldError(
                                    "template",
                                    "token",
                                    "A space with a token has the template TOKEN_COMMUNITY.")));
        }
        NotInTokenSpace.ACCESS.refuseIf(
                space.visibility() != Visibility.PUBLIC || space.joining() != Joining.OPEN);
        NotInTokenSpace.DECIMALS.refuseIf(request.weightDecimals() != null);
        NotInTokenSpace.WEIGHTS.refuseIf(Boolean.FALSE.equals(request.joinWithoutWeight()));
        Chain chain = chains.require(wanted.chainId(), "token.chainId");
        Token token =
                tokens.track(
                        chain,
                        Addresses.require("token.contract", wanted.contract(), chain.id()),
                        founder,
                        "token.contract");
        return () ->
                space.with(
                        wanted.rule(token, chain.leadSeconds()),
                        token.facts().symbol(),
                        wanted.proposalThreshold());
    }
}
