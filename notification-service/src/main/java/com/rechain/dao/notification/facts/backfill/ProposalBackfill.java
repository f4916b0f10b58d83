package com.rechain.dao.notification.facts.backfill;

import com.rechain.dao.notification.facts.copy.BackfilledProposal;
import com.rechain.dao.notification.facts.copy.Installation;
import com.rechain.dao.notification.facts.copy.Installation.VoteImportProgress;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.ReminderTime;
import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi;
import com.rechain.dao.platform.domain.proposalservice.ProposalServiceApi.VoteResponse;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.Nullable;

/** Imports proposals that were published before this service was installed. */
@ApplicationScoped
public class ProposalBackfill {
    private static final int PAGE_SIZE = 1_000;

    private final ProposalServiceApi votes;
    private final Proposals proposals;
    private final Installation installation;

    ProposalBackfill(
            @RestClient ProposalServiceApi votes, Proposals proposals, Installation installation) {
        this.votes = votes;
        this.proposals = proposals;
        this.installation = installation;
    }

    /**
     * Imports the proposal if it is published and not stored yet. Must not be called in a
     * transaction. Throws if proposal-service does not respond.
     */
    public void importIfMissing(UUID proposalId) {
        if (!proposals.isStored(proposalId)) {
            proposals.add(toEarlierProposal(votes.votes(List.of(proposalId.toString())).votes()));
        }
    }

    /**
     * Imports the next page of running votes. It is safe for several instances to do this at once,
     * or to repeat a page after a crash.
     *
     * @return whether more pages remain
     */
    boolean importNextPage() {
        VoteImportProgress read = installation.voteImportProgress();
        if (read.complete()) {
            return false;
        }
        List<VoteResponse> page = votes.running(read.until(), PAGE_SIZE).votes();
        boolean more = page.size() == PAGE_SIZE;
        QuarkusTransaction.requiringNew()
                .run(() -> {
                    proposals.add(toEarlierProposal(page));
                    if (!page.isEmpty()) {
                        installation.advanceVoteImport(page.getLast().proposalId());
                    }
                    if (!more) {
                        installation.finishVoteImport();
                    }
                });
        return more;
    }

    private List<BackfilledProposal> toEarlierProposal(List<VoteResponse> found) {
        Instant installedAt = installation.instant();
        return found.stream().map(vote -> toEarlierProposal(vote, installedAt)).toList();
    }

    /**
     * The proposal as it was when this service was installed; later changes arrive as events. A
     * reminder that was due before the installation is skipped.
     */
    static BackfilledProposal toEarlierProposal(VoteResponse vote, Instant installedAt) {
        boolean over =
                isBefore(vote.concludedAt(), installedAt)
                        || isBefore(vote.canceledAt(), installedAt);
        Instant startedAt = vote.startedAt();
        VotePhase phase =
                over ? VotePhase.OVER : startedAt == null ? VotePhase.PUBLISHED : VotePhase.OPEN;
        Instant remindAt =
                startedAt == null ? null : ReminderTime.of(startedAt, vote.endsAt(), startedAt);
        MeetingPart meeting = vote.meeting();
        KnownProposal proposal =
                new KnownProposal(
                        vote.proposalId(),
                        vote.spaceId(),
                        vote.authorId(),
                        vote.number(),
                        vote.title(),
                        phase,
                        startedAt,
                        vote.endsAt(),
                        meeting == null ? null : meeting.form(),
                        false);
        boolean reminds =
                proposal.kind().sends(VoteMessage.REMINDER)
                        && phase == VotePhase.OPEN
                        && !isBefore(remindAt, installedAt);
        return new BackfilledProposal(proposal, reminds ? remindAt : null);
    }

    private static boolean isBefore(@Nullable Instant instant, Instant other) {
        return instant != null && instant.isBefore(other);
    }
}
