package com.rechain.dao.voting.secret.election;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.domain.userservice.UserServiceClient;
import com.rechain.dao.platform.encoding.Digests;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.SqlFunction;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.trustee.Trustees;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.freeze.SecretVoteSetup;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.secret.trustee.TrusteeGroup;
import com.rechain.dao.voting.secret.trustee.TrusteeRows;
import jakarta.enterprise.context.ApplicationScoped;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Creates the cryptographic setup ("election") of a secret vote: fresh keys, and a credential
 * (signing key) for each voter.
 */
@ApplicationScoped
public class ElectionSetup implements SecretVoteSetup {
    private static final int OPEN_WITHIN_DAYS = 14;

    private final Primary primary;
    private final ElectionKeyCipher seal;

    private final UserServiceClient users;

    ElectionSetup(Primary primary, ElectionKeyCipher seal, UserServiceClient users) {
        this.users = users;
        this.primary = primary;
        this.seal = seal;
    }

    private final class Prepared implements PendingElection {
        private final Box box;
        private final ElectionKeys keys = ElectionKeys.random();
        private final MessageDigest credentials = Digests.sha256();

        private Prepared(Box box) {
            this.box = box;
        }

        @Override
        public void addCredentials(Connection connection, List<UUID> voterIds) throws SQLException {
            String uuid = box.secretVote().uuid();
            List<CredentialRows.VoterCredential> listed =
                    voterIds.stream()
                            .map(id ->
                                    new CredentialRows.VoterCredential(
                                            id, keys.credential(id).publicIn(uuid).toString()))
                            .toList();
            listed.forEach(one -> credentials.update((one.line() + "\n").getBytes(US_ASCII)));
            CredentialRows.add(connection, box.proposalId(), listed);
        }

        @Override
        public SqlFunction<Connection, SecretElection> complete(String electorateRoot) {
            Optional<TrusteeGroup> group = trustees(box);
            String trustees =
                    Trustees.write(
                            keys.serverKey(), group.map(TrusteeGroup::parameters).orElse(null));
            Election election =
                    box.secretVote().election(electorateRoot, Trustees.check(trustees).key());
            SecretElection row =
                    new SecretElection(
                            box.proposalId(),
                            election.text(),
                            trustees,
                            group.map(TrusteeGroup::id).orElse(null),
                            OPEN_WITHIN_DAYS,
                            null,
                            null);
            VoteRecord record =
                    new VoteRecord(VoteRecord.Kind.SECRET_SETUP, box.proposalId())
                            .with("electionHash", Sha256.hex(election.text()))
                            .with("trusteesHash", Sha256.hex(trustees))
                            .with("credentialsHash", HexFormat.of().formatHex(credentials.digest()))
                            .withAll(
                                    "trusteeIds",
                                    group.stream()
                                            .flatMap(found -> found.userIds().stream())
                                            .map(UUID::toString)
                                            .toList())
                            .with("openWithinDays", OPEN_WITHIN_DAYS);
            return connection -> {
                SecretElectionRows.add(
                        connection, row, seal.seal(box.proposalId(), keys), box.startsAt());
                LogRecordRows.append(connection, record);
                return row;
            };
        }
    }

    @Override
    public boolean canBeOpened(Box box) {
        return trustees(box)
                .map(group ->
                        group.userIds().stream()
                                        .filter(id ->
                                                !(users.membership(box.spaceId(), id)
                                                        instanceof Membership.NotMember))
                                        .count()
                                >= group.threshold())
                .orElse(true);
    }

    private Optional<TrusteeGroup> trustees(Box box) {
        return primary.call(connection ->
                TrusteeRows.newest(connection, box.spaceId(), TrusteeGroup.State.READY));
    }

    @Override
    public int clearCredentials(Connection connection, UUID proposalId, int limit)
            throws SQLException {
        return CredentialRows.clear(connection, proposalId, limit);
    }

    @Override
    public PendingElection prepare(Box box) {
        return new Prepared(box);
    }
}
