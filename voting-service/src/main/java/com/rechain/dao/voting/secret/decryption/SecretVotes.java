package com.rechain.dao.voting.secret.decryption;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.Trustees;
import com.rechain.dao.voting.VotingProblem;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.secret.election.SecretElection;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import com.rechain.dao.voting.secret.trustee.TrusteeGroup;
import com.rechain.dao.voting.secret.trustee.TrusteeRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Reads the progress of secret votes, and accepts their trustees' partial decryptions. */
@ApplicationScoped
public class SecretVotes {
    private final PrimaryFirstReads reads;
    private final Primary primary;
    private final Clock clock;

    SecretVotes(PrimaryFirstReads reads, Primary primary, Clock clock) {
        this.reads = reads;
        this.primary = primary;
        this.clock = clock;
    }

    /** A secret vote that has opened. */
    record StartedSecretVote(
            Box box, SecretElection stored, Optional<TrusteeGroup> group, SecretVoteView view) {
        boolean awaits(UUID userId) {
            return view.step() == SecretVoteView.Step.AWAITING_TRUSTEES
                    && view.trustees().contains(new SecretVoteView.KeyHolder(userId, false));
        }

        Optional<TrusteeGroup.Trustee> trustee(UUID userId) {
            return group.flatMap(found -> found.trustee(userId));
        }
    }

    Optional<StartedSecretVote> find(Box box) {
        return reads.read(connection -> {
            Optional<SecretElection> stored = SecretElectionRows.find(connection, box.proposalId());
            return stored.isEmpty()
                    ? Optional.empty()
                    : Optional.of(read(connection, box, stored.get()));
        });
    }

    /** The vote's trustees; empty for a non-secret vote, or if only the server held the key. */
    public List<SecretVoteView.KeyHolder> keyHolders(Box box) {
        return find(box).map(found -> found.view().trustees()).orElse(List.of());
    }

    /**
     * Checks and stores a trustee's partial decryption. Empty if it is stored or no longer needed.
     */
    Optional<Problem> submitDecryption(
            StartedSecretVote vote, TrusteeGroup.Trustee trustee, String decryption) {
        String tally = vote.stored.tally();
        if (tally == null || vote.view.step() == SecretVoteView.Step.CANCELED) {
            return Optional.of(
                    PlatformProblem.STATE_CONFLICT.with(
                            "A result can be opened only after the close, and not if the vote was canceled."));
        }
        int owner = SecretElection.SERVER + trustee.seat();
        try {
            Election election = Election.parse(vote.stored.election());
            PartialDecryption.check(
                    election,
                    EncryptedTally.parse(election, tally, Count.ZERO),
                    Trustees.check(vote.stored.trustees()).keyOf(owner),
                    decryption);
        } catch (BrokenException e) {
            return Optional.of(
                    VotingProblem.INVALID_TRUSTEE_MESSAGE.with(
                            "It was not stored: " + e.getMessage() + "."));
        }
        UUID proposalId = vote.box.proposalId();
        primary.transact(connection ->
                SecretElectionRows.makeDue(
                                        connection,
                                        proposalId,
                                        clock.instant().truncatedTo(ChronoUnit.MICROS))
                                == 0
                        ? 0
                        : SecretElectionRows.addDecryption(
                                connection, proposalId, owner, decryption));
        return Optional.empty();
    }

    private StartedSecretVote read(Connection connection, Box box, SecretElection stored)
            throws SQLException {
        UUID groupId = stored.groupId();
        Optional<TrusteeGroup> group =
                groupId == null
                        ? Optional.empty()
                        : TrusteeRows.find(connection, box.spaceId(), groupId);
        BoxStatus status = BoxRows.status(connection, box.proposalId()).orElseThrow();
        Set<Integer> opened =
                group.isEmpty()
                        ? Set.of()
                        : SecretElectionRows.decryptions(connection, box.proposalId()).keySet();
        List<SecretVoteView.KeyHolder> trustees =
                group.stream()
                        .flatMap(found -> found.trustees().stream())
                        .map(one ->
                                new SecretVoteView.KeyHolder(
                                        one.userId(),
                                        opened.contains(SecretElection.SERVER + one.seat())))
                        .toList();
        int threshold = group.map(TrusteeGroup::threshold).orElse(0);
        SecretVoteView.Step step =
                switch (status.phaseAt(clock.instant())) {
                    case PENDING, ACTIVE -> SecretVoteView.Step.VOTING;
                    case TALLYING, HELD ->
                            stored.tally() != null && opened.size() < threshold
                                    ? SecretVoteView.Step.AWAITING_TRUSTEES
                                    : SecretVoteView.Step.ADDING;
                    case CLOSED -> SecretVoteView.Step.OPENED;
                    case CANCELED -> SecretVoteView.Step.CANCELED;
                };
        long voters =
                ElectorateRows.find(connection, box.proposalId()).orElseThrow().eligible().voters();
        return new StartedSecretVote(
                box,
                stored,
                group,
                new SecretVoteView(
                        step,
                        TallyRows.running(connection, box).total().ballots(),
                        voters,
                        trustees,
                        threshold,
                        stored.openBy(status.endsAt())));
    }
}
