package com.rechain.dao.user.chain.tracking;

import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.openapi.Problems;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.user.chain.Chain;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.Chains;
import io.quarkus.security.Authenticated;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** HTTP endpoints for the configured blockchains and their ERC-20 tokens. */
@Path("/api/v1/chains")
@Tag(name = "spaces")
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class ChainResource {
    private final Chains chains;
    private final TokenService tokens;
    private final CurrentCaller caller;

    ChainResource(Chains chains, TokenService tokens, CurrentCaller caller) {
        this.chains = chains;
        this.tokens = tokens;
        this.caller = caller;
    }

    /** The public view of a chain, without its node URLs. */
    @Schema(name = "Chain")
    record ChainView(
            @Schema(examples = "1") long id,
            @Schema(examples = "Ethereum") String name,
            @Schema(
                            examples = "1800",
                            description = "How long before the start of a vote balances are read")
                    long leadSeconds) {}

    /** All chains. */
    @Schema(name = "ChainList")
    record ChainList(List<ChainView> items) {}

    @GET
    @Operation(operationId = "listChains", summary = "The chains that the operator has named")
    @APIResponseSchema(ChainList.class)
    public Response chains() {
        List<ChainView> items =
                chains.all().stream()
                        .map(chain -> new ChainView(chain.id(), chain.name(), chain.leadSeconds()))
                        .toList();
        return Response.ok(new ChainList(items))
                .header(HttpHeaders.CACHE_CONTROL, CacheControlValues.FOR_EVERYONE)
                .build();
    }

    @PUT
    @Path("/{chainId}/tokens/{contract}")
    @Authenticated
    @Operation(
            operationId = "trackToken",
            summary = "Look up a token and find its holders",
            description =
                    "Holders are found in the background. A known token is read again, at most once in the chain's leadSeconds.")
    @APIResponseSchema(TokenView.class)
    @Problems("not-found: no such chain")
    @Problems("token-refused: no contract, no ERC-20 token or no usable supply")
    @Problems("too-many-requests: too many new tokens")
    @Problems("unavailable: the nodes fail, or lack what reading needs")
    public Response track(
            @PathParam("chainId") long chainId, @PathParam("contract") String contract) {
        return Response.ok(
                        tokens.refresh(
                                chain(chainId),
                                ChainAddresses.require("contract", contract, chainId),
                                caller.require().userId()))
                .build();
    }

    @GET
    @Path("/{chainId}/tokens/{contract}")
    @Operation(
            operationId = "getToken",
            summary = "A token, and the progress of finding its holders")
    @APIResponseSchema(TokenView.class)
    @Problems("not-found: no such chain, or the token was not looked up")
    public Response token(
            @PathParam("chainId") long chainId, @PathParam("contract") String contract) {
        return tokens.find(chain(chainId), ChainAddresses.require("contract", contract, chainId))
                .map(token -> Response.ok(token).build())
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.NOT_FOUND.with(
                                        "This token is not known here. Look it up with PUT.")));
    }

    private Chain chain(long id) {
        return chains.find(id)
                .orElseThrow(() ->
                        PlatformProblem.NOT_FOUND.exception(
                                "This platform does not read chain %d. See /api/v1/chains."
                                        .formatted(id)));
    }
}
