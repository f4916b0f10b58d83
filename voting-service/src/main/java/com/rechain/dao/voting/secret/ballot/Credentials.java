package com.rechain.dao.voting.secret.ballot;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.storage.replica.PrimaryFirstReads;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.VoterLookup;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.secret.election.CredentialRows;
import com.rechain.dao.voting.secret.election.ElectionKeyCipher;
import com.rechain.dao.voting.secret.election.ElectionKeys;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Finds a secret vote's cryptographic parameters (its "election"), and the credential with which a
 * voter signs their encrypted ballot.
 */
@ApplicationScoped
class Credentials {
    /** Cached, because an election never changes and its precomputed table is slow to build. */
    private final Cache<UUID, Election> elections = Caffeine.newBuilder().maximumSize(200).build();

    private final Cache<UUID, Setup> setups = Caffeine.newBuilder().maximumSize(200).build();

    private final PrimaryFirstReads reads;
    private final VoterLookup voters;
    private final ElectionKeyCipher seal;

    Credentials(PrimaryFirstReads reads, VoterLookup voters, ElectionKeyCipher seal) {
        this.reads = reads;
        this.voters = voters;
        this.seal = seal;
    }

    /** The election; empty until the vote has opened. */
    Optional<Election> election(UUID proposalId) {
        Election known = elections.getIfPresent(proposalId);
        if (known != null) {
            return Optional.of(known);
        }
        Optional<Election> read =
                reads.read(connection -> SecretElectionRows.find(connection, proposalId))
                        .map(stored -> Election.parse(stored.election()));
        read.ifPresent(election -> elections.put(proposalId, election));
        return read;
    }

    /**
     * The texts with which a voter's device verifies the key of an election.
     *
     * @param record the vote's log record SECRET_SETUP
     * @param published its log record PUBLISHED
     */
    record Setup(String trustees, String record, String published) {}

    /** The setup of an election. Throws unless the vote has opened. */
    Setup setup(UUID proposalId) {
        Setup known = setups.getIfPresent(proposalId);
        if (known != null) {
            return known;
        }
        Setup read =
                reads.read(connection ->
                        new Setup(
                                SecretElectionRows.find(connection, proposalId)
                                        .orElseThrow()
                                        .trustees(),
                                LogRecordRows.document(
                                                connection,
                                                proposalId,
                                                VoteRecord.Kind.SECRET_SETUP)
                                        .orElseThrow(),
                                LogRecordRows.document(
                                                connection, proposalId, VoteRecord.Kind.PUBLISHED)
                                        .orElseThrow()));
        setups.put(proposalId, read);
        return read;
    }

    /** The person's public credential; empty if the person is not in the electorate. */
    Optional<String> publicCredential(Box box, UUID userId) {
        Function<UUID, Optional<String>> of =
                id ->
                        reads.read(connection ->
                                CredentialRows.find(connection, box.proposalId(), id));
        return of.apply(userId).or(() -> frozenId(box, userId).flatMap(of));
    }

    /** The person's id in the frozen electorate, which may be an invitee id; empty if not in it. */
    Optional<UUID> frozenId(Box box, UUID userId) {
        return voters.find(box, userId, true)
                .map(found -> Objects.requireNonNullElse(found.view().inviteeId(), userId));
    }

    /** The server's keys; empty before the vote opens and after the keys are deleted. */
    Optional<ElectionKeys> keys(UUID proposalId) {
        return reads.read(connection -> SecretElectionRows.sealedKeys(connection, proposalId))
                .map(sealed -> seal.open(proposalId, sealed));
    }
}
