package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.user.chain.ChainAddresses;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;

/** Verifies the signatures of contract wallets for voting-service, which calls no node. */
@Path("/internal/v1/wallet-signatures")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalSignatureResource {
    private final ContractWallets contracts;

    InternalSignatureResource(ContractWallets contracts) {
        this.contracts = contracts;
    }

    /** A signature that the wallet's own key did not make, so its contract must verify it. */
    public record SignatureRequest(
            @NotNull Long chainId,
            @NotNull String address,
            @NotNull @Pattern(regexp = "0x[0-9a-fA-F]{64}") String hash,
            @NotNull String signature) {}

    @POST
    public Response check(@NotNull @Valid SignatureRequest request) {
        return switch (contracts.check(
                request.chainId(),
                ChainAddresses.require("address", request.address()),
                Hex.bytes(request.hash()),
                SignatureField.require(request.signature()))) {
            case ContractWallets.Checked checked -> Ok.noStore(checked);
            case ContractWallets.Unchecked(Problem problem) -> ProblemResponses.of(problem);
        };
    }
}
