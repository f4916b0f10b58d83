package com.rechain.dao.notification.routing.intake;

import static com.rechain.dao.platform.background.event.EventFields.required;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.kind.VoteMessage;
import com.rechain.dao.notification.news.feed.NotificationEvent;
import com.rechain.dao.notification.news.feed.Variant;
import com.rechain.dao.notification.news.preference.NotificationKind;
import com.rechain.dao.notification.routing.announcement.Announcements;
import com.rechain.dao.platform.background.event.Event;
import com.rechain.dao.platform.background.event.EventHandler;
import com.rechain.dao.platform.background.event.EventPayloads;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Notifies all voters of a running election that a candidate has withdrawn. */
@ApplicationScoped
public class WithdrawalEventHandler implements EventHandler {
    private final Proposals proposals;
    private final Announcements announcements;
    private final EventPayloads payloads;

    WithdrawalEventHandler(
            Proposals proposals, Announcements announcements, EventPayloads payloads) {
        this.proposals = proposals;
        this.announcements = announcements;
        this.payloads = payloads;
    }

    record WithdrawalFacts(
            @Nullable UUID proposalId,
            @Nullable Integer choice,
            @Nullable String candidate,
            boolean changeable,
            @Nullable Instant withdrawnAt) {}

    @Override
    public Set<String> types() {
        return Set.of("proposal.candidate-withdrawn.v1");
    }

    @Override
    public void handle(Event event) {
        WithdrawalFacts facts = payloads.read(event, WithdrawalFacts.class);
        Instant at = required(facts.withdrawnAt(), "withdrawnAt");
        proposals
                .find(required(facts.proposalId(), "proposalId"))
                .filter(proposal -> hadBegun(proposal, at))
                .filter(proposal -> proposal.kind().sends(VoteMessage.WITHDRAWAL))
                .ifPresent(proposal -> announcements.add(news(proposal, facts)));
    }

    private static boolean hadBegun(KnownProposal proposal, Instant at) {
        Instant startedAt = proposal.startedAt();
        return startedAt != null && !at.isBefore(startedAt);
    }

    private static NotificationEvent news(KnownProposal proposal, WithdrawalFacts facts) {
        String candidacy = proposal.id() + " withdrawal " + required(facts.choice(), "choice");
        UUID subject = UUID.nameUUIDFromBytes(candidacy.getBytes(StandardCharsets.UTF_8));
        return NotificationEvent.ofProposal(NotificationKind.VOTE_OPENED, subject, proposal)
                .withVariant(
                        facts.changeable() ? Variant.WITHDRAWAL_CHANGEABLE : Variant.WITHDRAWAL)
                .withReason(required(facts.candidate(), "candidate"));
    }
}
