package com.rechain.dao.proposal.proposal.lifecycle.publishing;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.domain.space.SpaceSettings;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRepository;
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

/**
 * Checks a draft just before publishing: the author's role, the texts, the predecessor, and the
 * limits on the number of proposals.
 */
@ApplicationScoped
public class PublishChecks {
    /** Publishing needs no lock while a space is more than this far below its limit. */
    private static final int LOCK_MARGIN = 100;

    private final ProposalRepository proposals;

    PublishChecks(ProposalRepository proposals) {
        this.proposals = proposals;
    }

    /**
     * The reason why {@code draft} may not be published, if any. The current transaction must hold
     * its lock.
     */
    Optional<Problem> refusal(Proposal draft, Granted permission, Instant now) {
        SpaceSettings settings = permission.space().settings();
        return checkRole(draft, permission.role(), settings)
                .or(() -> checkTexts(draft))
                .or(() -> checkPredecessor(draft))
                .or(() -> checkLimits(draft, settings, now))
                .or(() -> checkSpace(draft.spaceId(), permission.space().mostOpenProposals(), 1));
    }

    /** Checks that {@code more} further undecided proposals fit the limit that operators set. */
    public Optional<Problem> checkSpace(UUID spaceId, @Nullable Integer max, int more) {
        if (max == null || proposals.countUndecided(spaceId) < max - LOCK_MARGIN) {
            return Optional.empty();
        }
        proposals.lockSpace(spaceId);
        return proposals.countUndecided(spaceId) + more <= max
                ? Optional.empty()
                : Optional.of(
                        ProposalProblem.SPACE_LIMIT_REACHED
                                .with(
                                        "This space can have at most %d undecided proposals. Wait until a vote has ended, or ask the operators of the platform for more."
                                                .formatted(max))
                                .and("limit", "openProposals")
                                .and("most", max));
    }

    /** Checks the locked draft, so that no action can be added after the check. */
    private static Optional<Problem> checkRole(
            Proposal draft, SpaceRole author, SpaceSettings settings) {
        SpaceRole minRole = settings.settings().proposing().actingRole();
        return draft.plan().actions().isEmpty() || author.isAtLeast(minRole)
                ? Optional.empty()
                : Optional.of(
                        PlatformProblem.FORBIDDEN.with(
                                "To publish a proposal with actions, you need the role "
                                        + minRole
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
            String name, String counted, @Nullable Integer max, IntSupplier count) {
        return max == null || count.getAsInt() < max
                ? Optional.empty()
                : Optional.of(
                        ProposalProblem.TOO_MANY_PROPOSALS
                                .with(
                                        "This space limits each author's %s to %d (proposing.%s)."
                                                .formatted(counted, max, name))
                                .and("cap", name)
                                .and("most", max));
    }

    /**
     * Requires a published predecessor, so that proposals cannot wait for each other in a cycle.
     */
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
