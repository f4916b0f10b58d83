package com.rechain.dao.proposal.proposal.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.domain.space.SpaceLookup;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.content.WeightAmounts;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck.Verdict;
import com.rechain.dao.proposal.proposal.state.ProposalChanged;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import com.rechain.dao.proposal.proposal.state.Transition;
import com.rechain.dao.proposal.space.directory.WeightDecimalsReported;
import com.rechain.dao.tally.json.StrictJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts the weight amounts in drafts (such as a quorum) to the "scale" of their space: the
 * decimals and unit of its weights. For a request, it fetches the scale from user-service. Stored
 * drafts are converted when an event reports a change.
 */
@ApplicationScoped
public class DraftScales {
    private static final String OUTDATED =
            """
            SELECT id FROM proposal WHERE space_id = ? AND status = 'DRAFT' AND weight_decimals <> ?
            AND (rules IS NOT NULL OR plan IS NOT NULL)\
            """;

    private final UserServiceClient users;
    private final ProposalRepository proposals;
    private final Primary primary;
    private final jakarta.enterprise.event.Event<ProposalChanged> changes;

    DraftScales(
            UserServiceClient users,
            ProposalRepository proposals,
            Primary primary,
            jakarta.enterprise.event.Event<ProposalChanged> changes) {
        this.users = users;
        this.proposals = proposals;
        this.primary = primary;
        this.changes = changes;
    }

    /**
     * The scale of the amounts in a request; null if it has none. Call it before the transaction.
     *
     * @throws ProblemException if user-service does not answer
     */
    @Nullable WeightScale ofRequest(
            UUID spaceId, @Nullable JsonNode rules, @Nullable JsonNode actions) {
        return WeightAmounts.hasAmounts(rules, actions) ? currentScale(spaceId) : null;
    }

    /**
     * Like {@link #ofRequest} for a patch. A new quorum base can turn a head count into a weight.
     */
    @Nullable WeightScale ofPatch(ProposalRow draft, JsonNode patch) {
        String stored = draft.wording().rules();
        boolean changesBase =
                patch.at("/rules/quorum/base").isTextual()
                        && stored != null
                        && StrictJson.parse(stored).orElseThrow().path("quorum").has("amount");
        return changesBase
                ? currentScale(draft.spaceId())
                : ofRequest(draft.spaceId(), patch.get("rules"), patch.get("actions"));
    }

    /** Converts a new draft's amounts to the decimals of its space, if they differ. */
    static Verdict converted(
            Verdict checked, @Nullable Integer decimals, @Nullable WeightScale space) {
        if (decimals != null && (decimals < 0 || decimals > WeightScale.MAX_DECIMALS)) {
            return invalid(
                    "weightDecimals",
                    "range",
                    "It must be from 0 to %d.".formatted(WeightScale.MAX_DECIMALS));
        }
        if (decimals == null
                || space == null
                || !(checked instanceof Verdict.Valid(Wording given))) {
            return checked;
        }
        return switch (WeightAmounts.convert(given, decimals, space.decimals())) {
            case WeightAmounts.Outcome.Converted(Wording wording) -> new Verdict.Valid(wording);
            case WeightAmounts.Outcome.Unfit(String field) ->
                    invalid(
                            field,
                            "exact",
                            "Weights in this space have %d decimals, which cannot hold this amount."
                                    .formatted(space.decimals()));
        };
    }

    private static Verdict invalid(String field, String rule, String message) {
        return new Verdict.Invalid(List.of(new FieldError(field, rule, message)));
    }

    /** Converts a space's drafts to its new decimals. A draft that does not fit keeps its own. */
    void convertDrafts(@Observes WeightDecimalsReported space) {
        List<UUID> outdated = Sql.of(OUTDATED, space.spaceId(), space.decimals()).ids(primary);
        for (UUID id : outdated) {
            proposals
                    .lock(id)
                    .filter(found ->
                            found.status() == ProposalStatus.DRAFT
                                    && WeightAmounts.hasAmounts(found.wording()))
                    .ifPresent(draft -> {
                        draft.convertTo(new WeightScale(space.decimals(), draft.scale().unit()));
                        changes.fire(new ProposalChanged(id, space.spaceId(), Transition.EDITED));
                    });
        }
    }

    private WeightScale currentScale(UUID spaceId) {
        if (users.space(spaceId) instanceof SpaceLookup.Known space) {
            return space.scale();
        }
        throw new ProblemException(ProposalProblem.membershipUnknown());
    }
}
