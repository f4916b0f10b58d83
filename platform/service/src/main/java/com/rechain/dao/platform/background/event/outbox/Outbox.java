package com.rechain.dao.platform.background.event.outbox;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.encoding.UncheckedJson;
import com.rechain.dao.platform.http.CurrentTrace;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.request.TraceContext;
import com.rechain.dao.platform.storage.sql.AfterCommit;
import io.agroal.api.AgroalDataSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The transactional outbox: an appended event is sent if and only if the current transaction
 * commits.
 */
@ApplicationScoped
public class Outbox {
    private final AgroalDataSource primary;
    private final OutboxRelay relay;
    private final TransactionSynchronizationRegistry transaction;
    private final ObjectMapper json;
    private final Clock clock;

    Outbox(
            AgroalDataSource primary,
            OutboxRelay relay,
            TransactionSynchronizationRegistry transaction,
            ObjectMapper json,
            Clock clock) {
        this.primary = primary;
        this.relay = relay;
        this.transaction = transaction;
        this.json = json;
        this.clock = clock;
    }

    /**
     * Appends an event about {@code aggregateId} to the current transaction. The events of an
     * aggregate are sent in the order in which their transactions locked it.
     *
     * @param payload an object that is written as JSON
     */
    @Transactional(Transactional.TxType.MANDATORY)
    public void append(String type, UUID aggregateId, Object payload) {
        OutboxMessage message = message(type, aggregateId, payload);
        try (Connection connection = primary.getConnection()) {
            OutboxRows.insert(connection, List.of(message));
        } catch (SQLException e) {
            throw new IllegalStateException("event " + type + " not appended", e);
        }
        appended().add(message);
    }

    /** The events of the current transaction. The relay gets them after the commit. */
    private List<OutboxMessage> appended() {
        if (transaction.getResource(Appended.class) instanceof Appended known) {
            return known.messages();
        }
        Appended fresh = new Appended(new ArrayList<>());
        transaction.putResource(Appended.class, fresh);
        AfterCommit.run(() -> relay.onCommit(fresh.messages()));
        return fresh.messages();
    }

    private record Appended(List<OutboxMessage> messages) {}

    /**
     * Notifies the relay of events that were inserted directly, so that its next round looks for
     * them.
     */
    public void notifyInserted() {
        relay.requestPoll();
    }

    /** Creates the message without storing it, for writers that insert batches over plain JDBC. */
    public OutboxMessage message(String type, UUID aggregateId, Object payload) {
        String traceparent = CurrentTrace.find().map(TraceContext::traceparent).orElse(null);
        return new OutboxMessage(
                Ids.next(),
                type,
                aggregateId,
                clock.instant(),
                traceparent,
                UncheckedJson.text(json, payload));
    }
}
