package com.rechain.dao.proposal.proposal.publication;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.storage.sql.Columns;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.proposal.ProposalTimestamps;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Reads published proposals for other services, from the primary: a replica may be behind. */
@ApplicationScoped
public class PublicationService {
    private static final String TITLES =
            "SELECT id, title, author_id FROM proposal WHERE published_at IS NOT NULL AND id IN ";

    private final Primary primary;

    PublicationService(Primary primary) {
        this.primary = primary;
    }

    /**
     * The publication of the proposal {@code id}. Empty for a draft, and after the vote is decided,
     * so that no second vote can begin.
     */
    public Optional<Publication> find(UUID id) {
        return ProposalRows.find(primary, id)
                .filter(PublicationService::isUndecided)
                .map(Publication::of);
    }

    /** The texts and rules of a published proposal. */
    public record PublishedWording(
            String title, String body, List<String> choices, JsonNode rules) {}

    /** The wording of a published proposal, also after its vote. */
    Optional<PublishedWording> wording(UUID id) {
        return ProposalRows.find(primary, id)
                .filter(row -> row.timestamps().publishedAt() != null)
                .map(row -> {
                    Publication published = Publication.of(row);
                    return new PublishedWording(
                            published.title(),
                            row.wording().body(),
                            published.choices(),
                            published.rules());
                });
    }

    /** The fields of a published proposal that a list shows. */
    record Heading(UUID id, String title, UUID authorId) {}

    /** Returns the headings of these proposals. Unpublished ones are left out. */
    List<Heading> headings(List<UUID> ids) {
        return Sql.of(TITLES)
                .inList(ids)
                .list(
                        primary,
                        row ->
                                new Heading(
                                        Columns.id(row, 1), row.getString(2), Columns.id(row, 3)));
    }

    private static boolean isUndecided(ProposalRow row) {
        ProposalTimestamps milestones = row.timestamps();
        return milestones.publishedAt() != null && milestones.concludedAt() == null;
    }
}
