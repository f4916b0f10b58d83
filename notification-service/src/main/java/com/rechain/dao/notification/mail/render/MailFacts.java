package com.rechain.dao.notification.mail.render;

import com.rechain.dao.notification.facts.client.VotingServiceApi.ResultResponse;
import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.SpaceName;
import com.rechain.dao.notification.facts.kind.VoteKind;
import com.rechain.dao.notification.facts.recipient.MailLink;
import com.rechain.dao.notification.mail.queue.ClaimedMail;
import com.rechain.dao.notification.news.feed.Notification;
import com.rechain.dao.platform.domain.userservice.Contact;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The data that a batch of notification mails shows, read once for all of them.
 *
 * @param notifications by mail id
 * @param people the recipients, and the people whom the notifications name
 * @param timeZones the time zone of each space
 * @param links the invitation links, by id
 * @param results looks up the result of a proposal
 * @param ballotPaths looks up the URL paths of a proposal's personal ballot links, by recipient
 */
public record MailFacts(
        Map<UUID, List<Notification>> notifications,
        Map<UUID, SpaceName> spaces,
        Map<UUID, KnownProposal> proposals,
        Map<UUID, Contact> people,
        Map<UUID, String> timeZones,
        Map<UUID, MailLink> links,
        Function<UUID, Optional<ResultResponse>> results,
        Function<UUID, Map<UUID, String>> ballotPaths) {
    public List<Notification> all() {
        return notifications.values().stream().flatMap(List::stream).toList();
    }

    public List<Notification> in(ClaimedMail mail) {
        return notifications.getOrDefault(mail.id(), List.of());
    }

    public @Nullable SpaceName space(@Nullable UUID id) {
        return id == null ? null : spaces.get(id);
    }

    @Nullable KnownProposal proposal(@Nullable UUID id) {
        return id == null ? null : proposals.get(id);
    }

    /** The kind of the vote; the ordinary one if the notification has no known proposal. */
    VoteKind voteKind(@Nullable UUID proposalId) {
        KnownProposal proposal = proposal(proposalId);
        return proposal == null ? VoteKind.ORDINARY : proposal.kind();
    }

    /** The time zone for the times of a space: the reader's own, or else that of the space. */
    @Nullable String timeZone(Contact reader, @Nullable UUID spaceId) {
        String own = reader.timeZone();
        return own != null || spaceId == null ? own : timeZones.get(spaceId);
    }

    @Nullable MailLink link(@Nullable UUID id) {
        return id == null ? null : links.get(id);
    }

    public @Nullable Contact person(@Nullable UUID id) {
        return id == null ? null : people.get(id);
    }
}
