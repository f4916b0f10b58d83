package com.rechain.dao.proposal.proposal.draft;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.state.ProposalState;
import java.util.List;
import java.util.UUID;

/** The result of creating, editing or discarding a draft. */
public sealed interface DraftOutcome {
    /** The draft was stored. */
    record Written(ProposalView proposal) implements DraftOutcome {}

    /** The draft was deleted. */
    record Discarded(UUID id) implements DraftOutcome {}

    /** The content is invalid. Nothing was stored. */
    record Malformed(List<FieldError> errors) implements DraftOutcome {}

    /** There is no such draft, or the caller is not its author. */
    record Hidden(UUID id) implements DraftOutcome {}

    /** It is published and cannot be changed any more. */
    record NotADraft(UUID id, ProposalState actual) implements DraftOutcome {}

    /** The draft has changed since the caller read it. */
    record Stale(String etag) implements DraftOutcome {}
}
