package com.rechain.dao.media.unused;

import com.rechain.dao.platform.domain.fileuse.FileUseRequest;
import com.rechain.dao.platform.domain.fileuse.FileUseView;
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

/** Asks proposal-service which files it refers to. */
@Path("/internal/file-references")
@RegisterRestClient(configKey = "proposal-service")
@RegisterClientHeaders(InternalSecretHeaders.class)
public interface ProposalFilesApi {
    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    FileUseView usedFiles(FileUseRequest request);

    /** Maps an error response to the exception of its status. */
    @ClientExceptionMapper
    static RuntimeException refusal(Response response) {
        return ServiceErrors.exception(response);
    }
}
