package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.space.SpaceSettings;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
import com.rechain.dao.proposal.proposal.content.RuleErrors;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalPermissions.PublishPermission.Granted;
import com.rechain.dao.proposal.proposal.state.ProposalStatus;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The checks before a proposal is published that need more than the content of the draft. */
@ApplicationScoped
public class PublishChecks {
    /** So far below the limit of a space, publishing needs no lock. */
    private static final int FAR = 100;

    private final ProposalRepository proposals;

    PublishChecks(ProposalRepository proposals) {
        this.proposals = proposals;
    }

    /**
     * The reason why {@code draft} may not be published, if any. The current transaction must hold
     * its lock.
     */
    Optional<Problem> refuse(Proposal draft, Granted permission, Instant now) {
        SpaceSettings settings = permission.settings();
        return checkRole(draft, permission.role(), settings)
                .or(() -> checkTexts(draft))
                .or(() -> checkPredecessor(draft))
                .or(() -> checkLimits(draft, settings, now))
                .or(() -> checkSpace(draft.spaceId(), permission.mostOpen(), 1));
    }

    /** Checks that operators of the platform allow the space {@code more} undecided proposals. */
    public Optional<Problem> checkSpace(UUID spaceId, @Nullable Integer most, int more) {
        if (most == null || proposals.countUndecided(spaceId) < most - FAR) {
            return Optional.empty();
        }
        proposals.lockSpace(spaceId);
        return proposals.countUndecided(spaceId) + more <= most
                ? Optional.empty()
                : Optional.of(
                        ProposalProblem.SPACE_LIMIT_REACHED
                                .with(
                                        "This space can have at most %d undecided proposals. Wait until a vote has ended, or ask the operators of the platform for more."
                                                .formatted(most))
                                .and("limit", "openProposals")
                                .and("most", most));
    }

    /** Checks the locked draft, so that no action can be added after the check. */
    private static Optional<Problem> checkRole(
            Proposal draft, SpaceRole author, SpaceSettings settings) {
        SpaceRole least = settings.settings().proposing().actingRole();
        return draft.plan().actions().isEmpty() || author.isAtLeast(least)
                ? Optional.empty()
                : Optional.of(
                        PlatformProblem.FORBIDDEN.with(
                                "To publish a proposal with actions, you need the role "
                                        + least
                                        + " or higher in this space (proposing.actionsRole)."));
    }

    /** Checks the texts again, because older versions stored drafts with fewer checks. */
    private static Optional<Problem> checkTexts(Proposal draft) {
        List<FieldError> errors = ContentCheck.textErrors(draft.wording());
        return errors.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ProposalProblem.TEXT_UNFIT
                                .with(
                                        "Some texts of the draft break a rule. Edit the ones in errors, then publish again.")
                                .because(errors));
    }

    /** Counts under a lock, so that two requests at the same time cannot exceed a limit. */
    private Optional<Problem> checkLimits(Proposal draft, SpaceSettings settings, Instant now) {
        SpaceSettings.Proposing limits = settings.settings().proposing();
        if (limits.openPerAuthor() == null && limits.perAuthorPerDay() == null) {
            return Optional.empty();
        }
        UUID spaceId = draft.spaceId();
        UUID author = draft.authorId();
        proposals.lockAuthor(spaceId, author);
        return checkLimit(
                        "openPerAuthor",
                        "undecided proposals",
                        limits.openPerAuthor(),
                        () -> proposals.countUndecided(spaceId, author))
                .or(() ->
                        checkLimit(
                                "perAuthorPerDay",
                                "proposals in 24 hours",
                                limits.perAuthorPerDay(),
                                () ->
                                        proposals.countPublishedSince(
                                                spaceId, author, now.minus(Duration.ofDays(1)))));
    }

    private static Optional<Problem> checkLimit(
            String name, String counted, @Nullable Integer most, IntSupplier count) {
        return most == null || count.getAsInt() < most
                ? Optional.empty()
                : Optional.of(
                        ProposalProblem.TOO_MANY_PROPOSALS
                                .with(
                                        "This space limits each author's %s to %d (proposing.%s)."
                                                .formatted(counted, most, name))
                                .and("cap", name)
                                .and("most", most));
    }

    /** The problem if the space's default rules and the author's rules do not work together. */
    static Problem invalidRules(List<FieldError> errors) {
        return ProposalProblem.DEFAULT_RULES_UNFIT
                .with("Set every rule in the proposal itself, or choose another voting system.")
                .because(errors);
    }

    /** The problem if the decimals of the space have changed, and cannot hold an amount. */
    static Problem unfitAmount(String field, WeightScale scale) {
        String why =
                "Weights in this space now have %d decimals, which cannot hold this amount."
                        .formatted(scale.decimals());
        return ProposalProblem.WEIGHTS_DO_NOT_FIT
                .with("`" + field + "`: " + why + " Edit it, then publish again.")
                .because(field, "exact", why);
    }

    /** The problem if the default rules ask for a runoff, which the other rules make impossible. */
    static Problem impossibleRunoff() {
        return ProposalProblem.DEFAULT_RULES_UNFIT
                .with(
                        "With the space's default rules, a tie needs a runoff, which is not possible. Set another value for rules.ties in the proposal.")
                .because(List.of(RuleErrors.runoffImpossible()));
    }

    /** Requires a published predecessor. So proposals can never wait for each other in a circle. */
    private Optional<Problem> checkPredecessor(Proposal draft) {
        UUID id = draft.plan().predecessorId();
        if (id == null
                || proposals
                        .findByIdOptional(id)
                        .filter(found ->
                                found.spaceId().equals(draft.spaceId())
                                        && found.status() != ProposalStatus.DRAFT)
                        .isPresent()) {
            return Optional.empty();
        }
        return Optional.of(
                ProposalProblem.PREDECESSOR_UNKNOWN
                        .with(
                                "`timelock.predecessorId`: send the id of a published proposal of the same space.")
                        .because(
                                "timelock.predecessorId",
                                "published",
                                "The space has no published proposal with this id."));
    }
}
