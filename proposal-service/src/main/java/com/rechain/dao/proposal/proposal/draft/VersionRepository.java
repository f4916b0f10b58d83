package com.rechain.dao.proposal.proposal.draft;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.proposal.file.ReferencedFiles;
import com.rechain.dao.proposal.proposal.Proposal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Instant;
import java.util.UUID;

/** Stores every version of a proposal's content. */
@ApplicationScoped
public class VersionRepository {
    private static final String INSERT =
            """
            INSERT INTO proposal_version (proposal_id, revision, editor_id, edited_at, content)
            VALUES (:proposal, :revision, :editor, :editedAt, :content)\
            """;

    private final EntityManager entities;
    private final ObjectMapper json;
    private final ReferencedFiles files;

    VersionRepository(EntityManager entities, ObjectMapper json, ReferencedFiles files) {
        this.entities = entities;
        this.json = json;
        this.files = files;
    }

    /**
     * Stores the current wording of {@code proposal} under its revision number, and records the
     * files that it refers to.
     */
    @Transactional(TxType.MANDATORY)
    public void save(Proposal proposal, UUID editorId, Instant now) {
        String content = UncheckedJson.text(json, ContentPatch.contentOf(proposal.wording()));
        entities.createNativeQuery(INSERT)
                .setParameter("proposal", Ids.toBytes(proposal.id()))
                .setParameter("revision", proposal.revisions().revision())
                .setParameter("editor", Ids.toBytes(editorId))
                .setParameter("editedAt", now)
                .setParameter("content", content)
                .executeUpdate();
        // Scan the whole content, because the descriptions of actions are Markdown too.
        files.add(proposal.id(), proposal.id(), content);
    }
}
