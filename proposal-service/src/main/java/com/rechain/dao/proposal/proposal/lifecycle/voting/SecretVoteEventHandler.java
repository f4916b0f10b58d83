package com.rechain.dao.proposal.proposal.lifecycle.voting;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.proposal.proposal.ProposalRows;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.stopping.StopService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Handles two events of voting-service: cancels the proposal of a vote that has failed, and
 * forwards requests for trustees (the key holders of secret votes) to notification-service.
 */
@ApplicationScoped
public class SecretVoteEventHandler implements EventHandler {
    private static final String FAILED = "vote.failed.v1";
    private static final String NEEDED = "trustees.needed.v1";
    private static final String ASKED = "trustees.asked.v1";

    /** The user id that is recorded when the platform itself cancels a vote. */
    private static final UUID PLATFORM = new UUID(0, 0);

    private final StopService stops;
    private final Outbox outbox;
    private final EventPayloads payloads;
    private final Primary primary;
    private final ProposalEvents events;

    SecretVoteEventHandler(
            StopService stops,
            Outbox outbox,
            EventPayloads payloads,
            Primary primary,
            ProposalEvents events) {
        this.primary = primary;
        this.events = events;
        this.stops = stops;
        this.outbox = outbox;
        this.payloads = payloads;
    }

    record VoteFailed(@Nullable UUID proposalId, @Nullable String reason) {}

    /** The fields of both events about trustees. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record TrusteesNeeded(
            @Nullable UUID spaceId,
            @Nullable String task,
            @Nullable List<UUID> userIds,
            @Nullable UUID proposalId) {}

    @Override
    public Set<String> types() {
        return Set.of(FAILED, NEEDED);
    }

    @Override
    public void handle(Event event) {
        if (event.type().equals(FAILED)) {
            cancel(payloads.read(event, VoteFailed.class));
            return;
        }
        TrusteesNeeded needed = payloads.read(event, TrusteesNeeded.class);
        UUID key = needed.proposalId() == null ? needed.spaceId() : needed.proposalId();
        if (key == null) {
            throw new PoisonEventException("it has no spaceId");
        }
        Optional.ofNullable(needed.proposalId())
                .flatMap(id -> ProposalRows.find(primary, id))
                .ifPresentOrElse(
                        vote -> events.append(ASKED, vote, needed),
                        () -> outbox.append(ASKED, key, needed));
    }

    private void cancel(VoteFailed failed) {
        UUID proposalId = required(failed.proposalId(), "proposalId");
        String reason =
                switch (String.valueOf(failed.reason())) {
                    case "TOO_LARGE" ->
                            "This space has too many voters, or too much weight, for a secret vote.";
                    case "TRUSTEES_LEFT" ->
                            "Too few trustees are still members to open the result of this secret vote.";
                    case "PAPER_MISSING" -> "The tellers did not enter the paper ballots in time.";
                    case "NODES_FAILED" ->
                            "The holders could not be read from the nodes of the chain in time.";
                    case "TOO_MANY_HOLDERS" ->
                            "The token has too many holders for a vote. Raise the minimum balance.";
                    case "SUPPLY_MISMATCH" ->
                            "The balances of the token do not add up to its supply.";
                    case "RESTORED" ->
                            "The platform was restored from a backup that lacks the result of this secret vote.";
                    default -> "Too few trustees opened the result of this secret vote in time.";
                };
        stops.cancelUndecided(proposalId, PLATFORM, reason);
    }
}
