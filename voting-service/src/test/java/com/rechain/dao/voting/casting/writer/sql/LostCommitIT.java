package com.rechain.dao.voting.casting.writer.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.voting.box.ballot.Receipt;
import com.rechain.dao.voting.support.Proposal;
import com.rechain.dao.voting.support.VoterClient;
import com.rechain.dao.voting.support.Votes;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.math.BigInteger;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The lookup after a commit whose outcome is unknown. */
@QuarkusTest
class LostCommitIT {
    FakeUserService users;

    @Inject Votes votes;
    @Inject Primary primary;

    @Test
    void aStoredBallotIsRecognizedByItsHash() {
        FakeSpace space = users.aSpace();
        VoterClient voter = VoterClient.of(space.aMember(2));
        Proposal proposal = votes.open(Proposal.running(space.id()));
        String hash = voter.cast(proposal, 1).then().statusCode(201).extract().path("ballotHash");

        assertThat(isRecorded(proposal, voter, 1, hash)).isTrue();
        assertThat(isRecorded(proposal, voter, 1, "0".repeat(64))).isFalse();
        assertThat(isRecorded(proposal, voter, 2, hash)).isFalse();
    }

    private boolean isRecorded(Proposal proposal, VoterClient voter, int revision, String hash) {
        Receipt receipt =
                new Receipt(
                        proposal.id(),
                        voter.userId(),
                        revision,
                        "1",
                        null,
                        BigInteger.TWO,
                        "",
                        "",
                        Instant.EPOCH,
                        hash,
                        null,
                        null,
                        null);
        return primary.call(connection -> BatchLockRows.isRecorded(connection, receipt));
    }
}
