package com.rechain.dao.proposal.proposal.draft;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.proposal.ProposalConfig;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.action.ActionPlanReader;
import com.rechain.dao.proposal.proposal.api.IfMatch;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.content.ProposalContent;
import com.rechain.dao.proposal.proposal.content.VotingWindow;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck.Verdict;
import com.rechain.dao.proposal.proposal.sorting.SortKeyHistory;
import com.rechain.dao.proposal.proposal.sorting.SortKeys;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Transition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Creates, edits and discards drafts. The resource has already checked the rights of the caller.
 * Each public method is one transaction.
 */
@ApplicationScoped
public class DraftService {
    private final ProposalRepository proposals;
    private final VersionRepository versions;
    private final SortKeyHistory sorting;
    private final ContentPatch patches;
    private final ProposalConfig config;
    private final Clock clock;
    private final Event<ProposalChanged> changes;

    DraftService(
            ProposalRepository proposals,
            VersionRepository versions,
            SortKeyHistory sorting,
            ContentPatch patches,
            ProposalConfig config,
            Clock clock,
            Event<ProposalChanged> changes) {
        this.proposals = proposals;
        this.versions = versions;
        this.sorting = sorting;
        this.patches = patches;
        this.config = config;
        this.clock = clock;
        this.changes = changes;
    }

    /**
     * Stores a new draft with the next number of its space.
     *
     * @param decimals the decimals of the weight amounts in the content; null for the space's
     * @param scale the space's scale; null if the content has no amounts
     */
    @Transactional
    public DraftOutcome create(
            UUID authorId,
            UUID spaceId,
            ProposalContent content,
            @Nullable Integer decimals,
            @Nullable WeightScale scale) {
        Instant now = clock.instant();
        return switch (DraftScales.converted(check(content, true, now), decimals, scale)) {
            case Verdict.Invalid(List<FieldError> errors) -> new DraftOutcome.Malformed(errors);
            case Verdict.Valid(Wording wording) ->
                    insertDraft(
                            new Proposal.Identity(
                                    Ids.next(),
                                    spaceId,
                                    proposals.allocateNumber(spaceId),
                                    authorId),
                            wording,
                            scale,
                            now);
        };
    }

    /**
     * Applies {@code patch} to the draft.
     *
     * @param scale the scale of the weight amounts in the patch; null if it has none
     * @throws JsonProcessingException if the patch has unknown fields or wrong types; nothing is
     *     stored then
     */
    @Transactional
    public DraftOutcome edit(
            UUID editorId, UUID id, IfMatch expected, JsonNode patch, @Nullable WeightScale scale)
            throws JsonProcessingException {
        Optional<Proposal> found = proposals.lock(id);
        Optional<DraftOutcome> refusal = refusalFor(found, editorId, id, expected);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Proposal draft = found.orElseThrow();
        ProposalContent before = ContentPatch.contentOf(draft.wording());
        WeightScale target = scale == null ? draft.scale() : scale;
        // If the draft does not fit the space's decimals, it and the patch use its old ones.
        Wording stored =
                WeightAmounts.convert(draft.wording(), draft.scale().decimals(), target.decimals())
                                instanceof WeightAmounts.Outcome.Converted(Wording converted)
                        ? converted
                        : draft.wording();
        ProposalContent after = patches.apply(patch, stored).normalized();
        Instant now = clock.instant();
        return switch (check(after, !after.hasScheduleOf(before), now)) {
            case Verdict.Invalid(List<FieldError> errors) -> new DraftOutcome.Malformed(errors);
            case Verdict.Valid(Wording wording) -> {
                draft.convertTo(target);
                yield updateDraft(draft, wording, editorId, now);
            }
        };
    }

    /** Deletes the draft with all its versions. Only its author has ever seen them. */
    @Transactional
    public DraftOutcome discard(UUID authorId, UUID id, IfMatch expected) {
        Optional<Proposal> found = proposals.lock(id);
        Optional<DraftOutcome> refusal = refusalFor(found, authorId, id, expected);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        discard(found.orElseThrow());
        return new DraftOutcome.Discarded(id);
    }

    /** Deletes all drafts of an author whose account was closed. */
    @Transactional
    public void discardAll(UUID authorId) {
        for (UUID id : proposals.draftsOf(authorId)) {
            proposals
                    .lock(id)
                    .filter(proposal -> proposal.status() == ProposalStatus.DRAFT)
                    .ifPresent(this::discard);
        }
    }

    private void discard(Proposal draft) {
        proposals.delete(draft);
        changes.fire(new ProposalChanged(draft.id(), draft.spaceId(), Transition.DISCARDED));
    }

    private DraftOutcome insertDraft(
            Proposal.Identity identity, Wording wording, @Nullable WeightScale scale, Instant now) {
        Proposal draft = Proposal.draft(identity, wording, now);
        draft.setScale(scale == null ? WeightScale.PLAIN : scale);
        proposals.persistAndFlush(draft);
        return recordVersion(draft, identity.authorId(), Transition.DRAFTED, now);
    }

    private DraftOutcome updateDraft(Proposal draft, Wording wording, UUID editorId, Instant now) {
        SortKeys before = draft.sortKeys();
        draft.rewrite(wording, now);
        proposals.flush();
        DraftOutcome outcome = recordVersion(draft, editorId, Transition.EDITED, now);
        sorting.recordIfChanged(draft.id(), before, draft.sortKeys(), now);
        return outcome;
    }

    private DraftOutcome recordVersion(
            Proposal draft, UUID editorId, Transition transition, Instant now) {
        proposals.index(draft);
        versions.save(draft, editorId, now);
        changes.fire(new ProposalChanged(draft.id(), draft.spaceId(), transition));
        return new DraftOutcome.Written(ProposalView.of(ProposalRow.of(draft), now));
    }

    private Optional<DraftOutcome> refusalFor(
            Optional<Proposal> found, UUID callerId, UUID id, IfMatch expected) {
        Instant now = clock.instant();
        return found.filter(proposal -> proposal.authorId().equals(callerId))
                .map(proposal -> refusalFor(proposal, expected, now))
                .orElseGet(() -> Optional.of(new DraftOutcome.Hidden(id)));
    }

    private Optional<DraftOutcome> refusalFor(Proposal proposal, IfMatch expected, Instant now) {
        String etag = ProposalView.of(ProposalRow.of(proposal), now).etag();
        if (proposal.status() != ProposalStatus.DRAFT) {
            return Optional.of(new DraftOutcome.NotADraft(proposal.id(), proposal.stateAt(now)));
        }
        return expected.accepts(etag)
                ? Optional.empty()
                : Optional.of(new DraftOutcome.Stale(etag));
    }

    /**
     * Checks the content. An unchanged voting window is checked only when the draft is published,
     * not with every edit.
     */
    private Verdict check(ProposalContent content, boolean newSchedule, Instant now) {
        Verdict verdict =
                ContentCheck.check(
                        content,
                        new ActionPlanReader(
                                host ->
                                        config.webhook()
                                                .plainHosts()
                                                .orElse(Set.of())
                                                .contains(host),
                                config.webhook().secret().isPresent()));
        if (!newSchedule || !(verdict instanceof Verdict.Valid(Wording wording))) {
            return verdict;
        }
        List<FieldError> errors =
                VotingWindow.at(now, wording.startsAt(), wording.endsAt()).errors(now, config);
        return errors.isEmpty() ? verdict : new Verdict.Invalid(errors);
    }
}
