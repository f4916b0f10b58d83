package com.rechain.dao.user.spaces.voting.electorate;

import com.rechain.dao.platform.http.internal.InternalOnly;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.UUID;

/** Serves the names of voters to voting-service, for auditors. Never returns email addresses. */
@Path("/internal/v1/spaces/{spaceId}/names")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalNameResource {
    private final NameReads names;

    InternalNameResource(NameReads names) {
        this.names = names;
    }

    /** The ids of accounts, and of invitations to the space. */
    public record NamesRequest(@NotNull @Size(min = 1, max = 1000) List<@NotNull UUID> ids) {}

    @POST
    public Response names(
            @PathParam("spaceId") UUID spaceId, @NotNull @Valid NamesRequest request) {
        return Response.ok(names.findNames(spaceId, request.ids())).build();
    }
}
