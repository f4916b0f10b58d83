package com.rechain.dao.voting.counting.closing;

import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.cache.Invalidations;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.BoxStatus;
import com.rechain.dao.voting.box.VoteChanges;
import com.rechain.dao.voting.box.electorate.store.Electorate;
import com.rechain.dao.voting.box.electorate.store.ElectorateRows;
import com.rechain.dao.voting.box.electorate.store.EligibilityRows;
import com.rechain.dao.voting.counting.result.ResultDocument;
import com.rechain.dao.voting.counting.result.ResultRows;
import com.rechain.dao.voting.counting.result.ResultService;
import com.rechain.dao.voting.counting.result.StoredResult;
import com.rechain.dao.voting.log.store.LogRecordRows;
import com.rechain.dao.voting.secret.decryption.ResultCertifier;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** Certifies a result: stores it, logs it and announces it. */
@ApplicationScoped
public class ResultPublisher implements ResultCertifier {
    private final Outbox outbox;
    private final Invalidations invalidations;
    private final Clock clock;
    private final MeterRegistry metrics;

    ResultPublisher(
            Outbox outbox, Invalidations invalidations, Clock clock, MeterRegistry metrics) {
        this.outbox = outbox;
        this.invalidations = invalidations;
        this.clock = clock;
        this.metrics = metrics;
    }

    @Override
    public boolean publish(
            Connection connection, Box box, BoxStatus row, Function<Eligibility, Ruling> decide)
            throws SQLException {
        UUID proposalId = box.proposalId();
        Electorate electorate = ElectorateRows.find(connection, proposalId).orElseThrow();
        Eligibility eligible = EligibilityRows.find(connection, box, electorate);
        Ruling ruling = decide.apply(eligible);
        String outcome = ruling.verdict().name();
        if (!BoxRows.close(connection, proposalId, outcome)) {
            return false;
        }
        String document =
                ResultDocument.frame(box, row).document(eligible, electorate.merkleRoot(), ruling);
        StoredResult result =
                new StoredResult(
                        proposalId, outcome, document, Sha256.hex(document), clock.instant());
        ResultRows.insert(connection, result);
        LogRecordRows.append(
                connection,
                new VoteRecord(VoteRecord.Kind.RESULT, proposalId)
                        .with("resultHash", result.resultHash()));
        invalidations.afterCommit(
                List.of(ResultService.tag(proposalId), VoteChanges.tag(proposalId)));
        outbox.append(ResultCertified.TYPE, proposalId, ResultCertified.of(result, box.spaceId()));
        metrics.counter("dao.results", "outcome", outcome).increment();
        return true;
    }
}
