package com.rechain.dao.proposal.search;

import com.rechain.dao.platform.cache.response.PreparedResponse;
import com.rechain.dao.platform.cache.response.ResponseCache;
import com.rechain.dao.platform.cache.response.ResponseCacheFactory;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.replica.Versioned;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.proposal.content.VotingSystems;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads the rules and the newest public versions of published proposals. They are the same for
 * everyone, so complete responses are cached.
 */
@Startup
@ApplicationScoped
public class PublicTextReads {
    private static final int FIRST_PAGE = 20;

    private final ResponseCache<UUID> rules;
    private final ResponseCache<UUID> versions;
    private final ResponseCacheFactory responseCaches;
    private final ReplicaReads reads;
    private final ProposalConfig config;

    PublicTextReads(
            ResponseCacheFactory responseCaches, ReplicaReads reads, ProposalConfig config) {
        this.responseCaches = responseCaches;
        this.reads = reads;
        this.config = config;
        rules = cache("proposal-rules", "the canonical rules", (row, _) -> rulesOf(row));
        versions =
                cache(
                        "proposal-versions",
                        "the newest wordings that have been public",
                        this::versionsOf);
    }

    /** The canonical rules of a published proposal. Their ETag is their hash. */
    Optional<PreparedResponse> rules(UUID id) {
        return rules.find(id);
    }

    /** The first page of the wordings of a published proposal that were public. */
    Optional<PreparedResponse> versions(UUID id) {
        return versions.find(id);
    }

    private interface TextReader {
        PreparedResponse read(ProposalRow proposal, Connection connection) throws SQLException;
    }

    private ResponseCache<UUID> cache(String name, String meaning, TextReader text) {
        return responseCaches.create(
                ResponseCacheFactory.<UUID>named(name, meaning)
                        .keyedBy("a published proposal's id", UUID::fromString)
                        .expiringAfter(config.cache().ttl())
                        .limitedToBytes(config.cache().maximumBytes() / 2)
                        .taggedBy(ProposalCacheTags::ofProposal)
                        .purgingAtTheEdge(ProposalCacheTags.PROPOSAL, ProposalCacheTags.SPACE)
                        .loadedBy((id, requiredMicros) -> load(id, requiredMicros, text))
                        .oldWithoutPrimary()
                        .build());
    }

    private Versioned<Optional<PreparedResponse>> load(
            UUID id, long requiredMicros, TextReader text) {
        return reads.read(
                requiredMicros,
                connection -> {
                    Optional<ProposalRow> row =
                            ProposalRows.find(connection, id).filter(found -> !found.isDraft());
                    return row.isEmpty()
                            ? Optional.empty()
                            : Optional.of(text.read(row.get(), connection));
                });
    }

    private static PreparedResponse rulesOf(ProposalRow row) {
        var canonical = VotingSystems.rulesOf(row.wording());
        return PreparedResponse.plain(
                        PreparedResponse.FOREVER,
                        row.spaceId(),
                        '"' + canonical.hash() + '"',
                        canonical.canonical().getBytes(StandardCharsets.UTF_8))
                .compressed();
    }

    private PreparedResponse versionsOf(ProposalRow row, Connection connection)
            throws SQLException {
        return responseCaches.forEveryone(
                row.spaceId(), VersionReads.read(connection, row, null, FIRST_PAGE, null));
    }
}
