package com.rechain.dao.platform.domain.token;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.rechain.dao.platform.http.internal.InternalSecretHeaders;
import com.rechain.dao.platform.runtime.failure.ServiceErrors;
import io.quarkus.rest.client.reactive.ClientExceptionMapper;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/** The route of user-service that asks a contract wallet whether it has signed a hash. */
@Path("/internal/v1/wallet-signatures")
@RegisterRestClient(configKey = "user-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface WalletSignatureApi {
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    ContractVerdict check(SignedHash request);

    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }

    /** The wallet address, hash and signature, each in hexadecimal with the prefix 0x. */
    record SignedHash(long chainId, String address, String hash, String signature) {}

    /** The contract's answer at a block. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContractVerdict(boolean valid, @Nullable Long blockNumber) {}
}
