package com.rechain.dao.user.identity.link;

import com.rechain.dao.platform.http.Ok;
import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.platform.http.problem.ProblemResponses;
import com.rechain.dao.platform.problem.PlatformProblem;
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
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Serves the URL path and state of mail links to notification-service. */
@Path("/internal/v1/links")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalLinkResource {
    private final MailableLinks links;

    InternalLinkResource(MailableLinks links) {
        this.links = links;
    }

    /** The requested link ids. */
    public record LinksRequest(@NotNull @Size(min = 1, max = 1000) List<@NotNull UUID> ids) {}

    /** The requested links by id. Unknown ids are left out. */
    public record LinksView(Map<UUID, MailableLink> links) {}

    @POST
    public Response links(@NotNull @Valid LinksRequest request) {
        return Ok.noStore(new LinksView(links.find(request.ids())));
    }

    /** A POST, so that no cache and no access log keeps the token. It changes nothing. */
    @POST
    @Path("/{id}")
    public Response link(@PathParam("id") UUID id) {
        return Optional.ofNullable(links.find(List.of(id)).get(id))
                .map(Ok::noStore)
                .orElseGet(() ->
                        ProblemResponses.of(
                                PlatformProblem.NOT_FOUND.with("There is no such link.")));
    }
}
