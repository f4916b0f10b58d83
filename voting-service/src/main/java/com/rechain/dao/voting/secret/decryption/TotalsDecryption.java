package com.rechain.dao.voting.secret.decryption;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.EncryptedTally;
import com.rechain.dao.tally.secret.Question;
import com.rechain.dao.tally.secret.group.DiscreteLog;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.Trustees;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.ballot.TallyRows;
import com.rechain.dao.voting.box.electorate.store.EligibilityRows;
import com.rechain.dao.voting.box.paper.UrnCount;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.secret.election.ElectionKeyCipher;
import com.rechain.dao.voting.secret.election.PublicDataFile;
import com.rechain.dao.voting.secret.election.SecretElection;
import com.rechain.dao.voting.secret.election.SecretElectionRows;
import com.rechain.dao.voting.secret.trustee.TrusteeGroup;
import com.rechain.dao.voting.secret.trustee.TrusteeRows;
import com.rechain.dao.voting.secret.trustee.TrusteesNeeded;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;

/**
 * Adds up the ballots of a closed secret vote, and decrypts the totals once enough trustees have
 * sent partial decryptions. The server adds its own last. With too few ballots, the vote is decided
 * without decrypting.
 */
@ApplicationScoped
class TotalsDecryption {
    private final Primary primary;
    private final ElectionKeyCipher seal;
    private final ResultCertifier results;
    private final Outbox outbox;

    TotalsDecryption(
            Primary primary, ElectionKeyCipher seal, ResultCertifier results, Outbox outbox) {
        this.primary = primary;
        this.seal = seal;
        this.results = results;
        this.outbox = outbox;
    }

    /** Decrypts and certifies the result; returns false if too few trustees have responded. */
    boolean decrypt(Box box, BoxStatus status, SecretElection stored) {
        UUID proposalId = box.proposalId();
        UrnCount count = primary.call(connection -> UrnCount.find(connection, box));
        Count encrypted =
                count.encrypted(primary.call(connection -> TallyRows.running(connection, box)));
        Optional<Ruling> undecrypted =
                count.withoutDecrypting(
                        encrypted,
                        primary.call(connection -> EligibilityRows.find(connection, box)));
        String added =
                stored.tally() == null ? addUp(box, stored, undecrypted.isEmpty()) : stored.tally();
        if (undecrypted.isPresent()) {
            return primary.transact(connection -> {
                if (results.publish(connection, box, status, _ -> undecrypted.get())) {
                    SecretElectionRows.finishAndDeleteKeys(connection, proposalId, null);
                }
                return true;
            });
        }
        SortedMap<Integer, String> parts =
                primary.call(connection -> SecretElectionRows.decryptions(connection, proposalId));
        parts.put(SecretElection.SERVER, "");
        Trustees trustees = Trustees.check(stored.trustees());
        if (!trustees.areEnough(parts.keySet())) {
            return false;
        }
        Election election = Election.parse(stored.election());
        EncryptedTally tally = EncryptedTally.parse(election, added, encrypted);
        // If the keys are gone, another instance has just finished.
        primary.call(connection -> SecretElectionRows.sealedKeys(connection, proposalId))
                .ifPresent(sealed -> {
                    String own =
                            PartialDecryption.make(
                                    election, tally, seal.open(proposalId, sealed).serverKey());
                    parts.put(SecretElection.SERVER, own);
                    publish(count, status, tally, totals(election, trustees, tally, parts), own);
                });
        return true;
    }

    private String addUp(Box box, SecretElection stored, boolean needsTrustees) {
        UUID proposalId = box.proposalId();
        PublicDataFile.EncryptedTotals added =
                new PublicDataFile(box, stored, primary::call).addUp();
        UUID groupId = stored.groupId();
        Optional<TrusteeGroup> group =
                groupId == null || !needsTrustees
                        ? Optional.empty()
                        : primary.call(
                                connection -> TrusteeRows.find(connection, box.spaceId(), groupId));
        return primary.transact(connection -> {
            if (SecretElectionRows.storeTally(connection, proposalId, added.tally())) {
                LogRecordRows.append(
                        connection,
                        new VoteRecord(VoteRecord.Kind.SECRET_TALLY, proposalId)
                                .with("tallyHash", added.hash()));
                group.ifPresent(found ->
                        outbox.append(
                                TrusteesNeeded.TYPE,
                                proposalId,
                                new TrusteesNeeded(
                                        box.spaceId(),
                                        TrusteesNeeded.Task.OPEN,
                                        found.userIds(),
                                        proposalId)));
            }
            return added.tally();
        });
    }

    private static List<BigInteger> totals(
            Election election,
            Trustees trustees,
            EncryptedTally tally,
            Map<Integer, String> parts) {
        Map<Integer, PartialDecryption> checked = new HashMap<>();
        parts.forEach((owner, text) ->
                checked.put(
                        owner,
                        PartialDecryption.check(election, tally, trustees.keyOf(owner), text)));
        int ticks = election.questions().stream().mapToInt(Question::max).sum();
        DiscreteLog search = new DiscreteLog(tally.cast().weight(), ticks);
        return trustees.decrypt(tally, checked).stream().map(search::of).toList();
    }

    private void publish(
            UrnCount count,
            BoxStatus status,
            EncryptedTally tally,
            List<BigInteger> totals,
            String own) {
        Box box = count.box();
        primary.transact(connection -> {
            boolean published =
                    results.publish(
                            connection,
                            box,
                            status,
                            eligible ->
                                    Ruling.counted(
                                            count.decideSecret(totals, tally.cast(), eligible)));
            if (published) {
                SecretElectionRows.addDecryption(
                        connection, box.proposalId(), SecretElection.SERVER, own);
                SecretElectionRows.finishAndDeleteKeys(connection, box.proposalId(), totals);
            }
            return published;
        });
    }
}
