package com.rechain.dao.proposal.proposal.publication;

import com.rechain.dao.platform.http.internal.InternalOnly;
import com.rechain.dao.proposal.proposal.publication.PublicationService.Heading;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Serves the titles and authors of published proposals to voting-service, for its lists. */
@Path("/internal/v1/proposals/titles")
@InternalOnly
@Produces(MediaType.APPLICATION_JSON)
@RunOnVirtualThread
public class InternalTitleResource {
    private final PublicationService publications;

    InternalTitleResource(PublicationService publications) {
        this.publications = publications;
    }

    /** Titles and authors by the ids of their proposals. */
    public record Titles(Map<UUID, String> titles, Map<UUID, UUID> authors) {
        public Titles {
            titles = Map.copyOf(titles);
            authors = Map.copyOf(authors);
        }
    }

    @GET
    public Titles titles(@QueryParam("id") @Size(min = 1, max = 100) List<String> ids) {
        List<Heading> found = publications.headings(ids.stream().map(UUID::fromString).toList());
        return new Titles(
                found.stream().collect(Collectors.toMap(Heading::id, Heading::title)),
                found.stream().collect(Collectors.toMap(Heading::id, Heading::authorId)));
    }
}
