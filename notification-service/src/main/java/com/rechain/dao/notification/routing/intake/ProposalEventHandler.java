package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.notification.facts.copy.EndedExecutions;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Members;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.copy.VotePhase;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Notifications;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.routing.announcement.Announcements;
import com.rechain.dao.notification.webhook.delivery.WebhookDeliveries;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import com.rechain.dao.platform.background.event.PoisonEventException;
import com.rechain.dao.platform.domain.meeting.MeetingPart;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tracks proposals from publication to their last action, and notifies their voters and authors. A
 * proposal that is not stored here was never published.
 */
@ApplicationScoped
public class ProposalEventHandler implements EventHandler {
    private static final String SIGNING_OPENED = "proposal.signing-opened.v1";
    private static final String PUBLISHED = "proposal.published.v1";
    private static final String STARTED = "proposal.started.v1";
    private static final String EXTENDED = "proposal.extended.v1";
    private static final String CANCELED = "proposal.canceled.v1";
    private static final String CONCLUDED = "proposal.concluded.v1";
    private static final String QUEUED = "proposal.queued.v1";
    private static final String VETOED = "proposal.vetoed.v1";
    private static final String EXECUTED = "proposal.executed.v1";
    private static final String EXECUTION_FAILED = "proposal.execution-failed.v1";
    private static final String EXPIRED = "proposal.expired.v1";

    private final Proposals proposals;
    private final EndedExecutions endedActions;
    private final Members members;
    private final Announcements announcements;
    private final Notifications notifications;
    private final WebhookDeliveries webhooks;
    private final EventPayloads payloads;
    private final Clock clock;

    ProposalEventHandler(
            Proposals proposals,
            EndedExecutions endedActions,
            Members members,
            Announcements announcements,
            Notifications notifications,
            WebhookDeliveries webhooks,
            EventPayloads payloads,
            Clock clock) {
        this.proposals = proposals;
        this.endedActions = endedActions;
        this.members = members;
        this.announcements = announcements;
        this.notifications = notifications;
        this.webhooks = webhooks;
        this.payloads = payloads;
        this.clock = clock;
    }

    /** The fields that are read from all these events. */
    record ProposalFacts(
            @Nullable UUID proposalId,
            @Nullable UUID spaceId,
            @Nullable UUID authorId,
            @Nullable Long number,
            @Nullable String title,
            @Nullable Instant endsAt,
            @Nullable Instant startedAt,
            @Nullable String outcome,
            @Nullable String reason,
            @Nullable UUID canceledBy,
            @Nullable UUID vetoedBy,
            @Nullable String detail,
            @Nullable MeetingPart meeting,
            @Nullable JsonNode rules,
            @Nullable Boolean rehearsal) {}

    @Override
    public Set<String> types() {
        return Set.of(
                SIGNING_OPENED,
                PUBLISHED,
                STARTED,
                EXTENDED,
                CANCELED,
                CONCLUDED,
                QUEUED,
                VETOED,
                EXECUTED,
                EXECUTION_FAILED,
                EXPIRED);
    }

    @Override
    public boolean handleWithoutTransaction(Event event) {
        if (!event.type().equals(PUBLISHED)) {
            return false;
        }
        return read(event).map(facts -> storeUnlessWebhookSubscribed(event, facts)).orElse(true);
    }

    /** Empty for a vote of a practice meeting, which this service neither stores nor announces. */
    private Optional<ProposalFacts> read(Event event) {
        ProposalFacts facts = payloads.read(event, ProposalFacts.class);
        MeetingPart meeting = facts.meeting();
        return Boolean.TRUE.equals(facts.rehearsal()) || (meeting != null && meeting.rehearsal())
                ? Optional.empty()
                : Optional.of(facts);
    }

    private boolean storeUnlessWebhookSubscribed(Event event, ProposalFacts facts) {
        if (webhooks.isWanted(event, required(facts.spaceId(), "spaceId"))) {
            return false;
        }
        add(facts);
        proposals.cacheAsStored(required(facts.proposalId(), "proposalId"));
        return true;
    }

    private void add(ProposalFacts facts) {
        MeetingPart meeting = facts.meeting();
        proposals.add(
                required(facts.proposalId(), "proposalId"),
                required(facts.spaceId(), "spaceId"),
                required(facts.authorId(), "authorId"),
                required(facts.number(), "number"),
                required(facts.title(), "title"),
                required(facts.endsAt(), "endsAt"),
                meeting == null ? null : meeting.form());
        if (facts.rules() != null && facts.rules().hasNonNull("token")) {
            proposals.markByToken(required(facts.proposalId(), "proposalId"));
        }
    }

    @Override
    public void handle(Event event) {
        read(event).ifPresent(facts -> apply(event, facts));
    }

    private void apply(Event event, ProposalFacts facts) {
        UUID id = required(facts.proposalId(), "proposalId");
        UUID spaceId = required(facts.spaceId(), "spaceId");
        if (event.type().equals(PUBLISHED)) {
            add(facts);
        } else {
            proposals.find(id).ifPresent(proposal -> applyToStored(event, facts, proposal));
        }
        webhooks.add(event, spaceId);
    }

    private void applyToStored(Event event, ProposalFacts facts, KnownProposal proposal) {
        switch (event.type()) {
            case STARTED -> {
                proposals.open(proposal, required(facts.startedAt(), "startedAt"), clock.instant());
                if (proposal.kind().sends(VoteMessage.OPENING)) {
                    announcements.add(news(NotificationKind.VOTE_OPENED, proposal));
                }
            }
            case EXTENDED -> proposals.moveEnd(proposal, required(facts.endsAt(), "endsAt"));
            case CONCLUDED -> {
                proposals.close(proposal.id());
                announceResult(proposal, outcome(facts));
            }
            case CANCELED -> {
                proposals.close(proposal.id());
                if (!proposal.kind().sends(VoteMessage.RESULT)) {
                    return;
                }
                if (proposal.phase() == VotePhase.OPEN) {
                    announceResult(proposal, Variant.CANCELED);
                }
                // A cancellation by the platform is a failed vote, not an act of moderation.
                if (new UUID(0, 0).equals(facts.canceledBy())) {
                    notifyAuthorOfFailedVote(proposal, facts.reason());
                } else {
                    notifyAuthor(
                            event, proposal, Variant.CANCELED, facts.canceledBy(), facts.reason());
                }
            }
            case VETOED -> {
                endedActions.add(proposal.id());
                notifyAuthor(event, proposal, Variant.VETOED, facts.vetoedBy(), facts.reason());
            }
            case EXECUTED, EXPIRED -> endedActions.add(proposal.id());
            case EXECUTION_FAILED -> notifyOfFailedExecution(event, proposal, facts.detail());
            case SIGNING_OPENED, QUEUED -> {
                // These events go to webhooks only.
            }
            default -> throw new IllegalArgumentException("Unexpected event type " + event.type());
        }
    }

    private void announceResult(KnownProposal proposal, Variant result) {
        if (proposal.kind().sends(VoteMessage.RESULT)) {
            announcements.add(news(NotificationKind.RESULT, proposal).withVariant(result));
        }
    }

    private static NotificationEvent news(NotificationKind kind, KnownProposal proposal) {
        return NotificationEvent.ofProposal(kind, proposal.id(), proposal);
    }

    private void notifyAuthor(
            Event event,
            KnownProposal proposal,
            Variant variant,
            @Nullable UUID actor,
            @Nullable String reason) {
        notifications.notifyAccounts(
                NotificationEvent.ofProposal(NotificationKind.MODERATION, event.id(), proposal)
                        .withVariant(variant)
                        .withActor(actor)
                        .withReason(reason),
                List.of(proposal.authorId()));
    }

    /** Reuses the announcement's subject, so that an author who can vote is notified only once. */
    private void notifyAuthorOfFailedVote(KnownProposal proposal, @Nullable String reason) {
        notifications.notifyAccounts(
                news(NotificationKind.RESULT, proposal)
                        .withVariant(Variant.CANCELED)
                        .withReason(reason),
                List.of(proposal.authorId()));
    }

    private void notifyOfFailedExecution(
            Event event, KnownProposal proposal, @Nullable String detail) {
        List<UUID> people = new ArrayList<>(members.admins(proposal.spaceId()));
        people.add(proposal.authorId());
        notifications.notifyAccounts(
                NotificationEvent.ofProposal(
                                NotificationKind.EXECUTION_FAILED, event.id(), proposal)
                        .withReason(detail),
                people);
    }

    private static Variant outcome(ProposalFacts facts) {
        String outcome = required(facts.outcome(), "outcome");
        return switch (outcome) {
            case "SUCCEEDED", "DEFEATED", "NO_QUORUM", "TIED", "VETOED", "SURVEY_DONE" ->
                    Variant.valueOf(outcome);
            default -> throw new PoisonEventException("its outcome " + outcome + " is not known");
        };
    }
}
