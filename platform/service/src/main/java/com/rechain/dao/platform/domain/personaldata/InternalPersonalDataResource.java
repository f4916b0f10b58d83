package com.rechain.dao.platform.domain.personaldata;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HEAD;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.UUID;
import org.jboss.logging.Logger;

/** Serves this service's data about a person to user-service. */
@Path("/internal/v1/people/{id}/data")
@InternalOnly
@RunOnVirtualThread
public class InternalPersonalDataResource {
    private static final Logger LOG = Logger.getLogger(InternalPersonalDataResource.class);

    private final PersonalDataDocuments documents;

    InternalPersonalDataResource(PersonalDataDocuments documents) {
        this.documents = documents;
    }

    @GET
    public Response data(@PathParam("id") UUID personId) {
        StreamingOutput body = output -> write(personId, output);
        return Response.ok(body).type(MediaType.APPLICATION_JSON).build();
    }

    private void write(UUID personId, OutputStream output) throws IOException {
        try {
            documents.write(personId, output);
        } catch (RuntimeException e) {
            LOG.errorf(e, "Failed to read the data of user %s; the response breaks off", personId);
            throw e;
        }
    }

    /** Checks that the data can be read at the moment, without reading it. */
    @HEAD
    public Response check() {
        documents.check();
        return Response.ok().build();
    }
}
