package com.rechain.dao.user.spaces.meeting.link;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.rechain.dao.platform.background.event.outbox.Outbox;
import com.rechain.dao.platform.domain.meeting.Meeting;
import com.rechain.dao.platform.domain.meeting.MeetingState;
import com.rechain.dao.platform.domain.meeting.MeetingStep;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.security.MeetingGrant;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.user.identity.link.LinkTokens;
import com.rechain.dao.user.identity.token.AccessTokens;
import com.rechain.dao.user.shared.web.UserProblem;
import com.rechain.dao.user.spaces.meeting.link.MeetingLinkRows.Key;
import com.rechain.dao.user.spaces.members.ballotlink.BallotLinkRows;
import com.rechain.dao.user.spaces.members.ballotlink.LinkExchangeOutcome;
import com.rechain.dao.user.spaces.members.ballotlink.PersonalLinkVerifier;
import com.rechain.dao.user.spaces.members.ballotlink.VoteClient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Exchanges a printed code for a personal meeting link, and such a link for an access token. */
@ApplicationScoped
class MeetingLinkExchange {

    /** Links show the minutes until the next annual meeting has approved them. */
    private static final Duration READ_ACCESS_AFTER_MEETING = Duration.ofDays(400);

    private final Cache<UUID, Status> lastSeen = Caffeine.newBuilder().maximumSize(1_000).build();
    private final PersonalLinkVerifier holders;
    private final LinkTokens links;
    private final VoteClient meetings;
    private final AccessTokens tokens;
    private final Primary primary;
    private final Outbox outbox;
    private final Clock clock;

    MeetingLinkExchange(
            PersonalLinkVerifier holders,
            LinkTokens links,
            VoteClient meetings,
            AccessTokens tokens,
            Primary primary,
            Outbox outbox,
            Clock clock) {
        this.holders = holders;
        this.links = links;
        this.meetings = meetings;
        this.tokens = tokens;
        this.primary = primary;
        this.outbox = outbox;
        this.clock = clock;
    }

    /** The event that a link or a code was used for the first time. */
    record LinkUsed(UUID meetingId, UUID spaceId, UUID userId, boolean byLetter, Instant usedAt) {
        static final String TYPE = "meeting.link-used.v1";
    }

    private record Status(UUID id, UUID spaceId, Optional<Instant> overAt, boolean isRehearsal) {
        static Status of(Meeting meeting) {
            return new Status(
                    meeting.id(),
                    meeting.spaceId(),
                    meeting.step(MeetingStep.StepKind.FINISHED)
                            .or(() -> meeting.step(MeetingStep.StepKind.CANCELED))
                            // Use the last step, because an addendum may follow.
                            .map(_ -> meeting.steps().getLast().at()),
                    meeting.isRehearsal());
        }
    }

    LinkExchangeOutcome redeem(LetterCode code) {
        Key key = primary.call(c -> MeetingLinkRows.find(c, code)).orElse(null);
        if (key == null) {
            return new LinkExchangeOutcome.Unknown();
        }
        MeetingLink link =
                new MeetingLink(key.meetingId(), links.tokenFor(key.linkId(), key.meetingId()));
        return switch (holders.check(link.meetingId(), link.token())) {
            case LinkExchangeOutcome.Refusal refusal -> refusal;
            case PersonalLinkVerifier.Valid _ -> new LinkExchangeOutcome.Granted(link);
        };
    }

    LinkExchangeOutcome exchange(MeetingLink presented) {
        return switch (holders.check(presented.meetingId(), presented.token())) {
            case LinkExchangeOutcome.Refusal refusal -> refusal;
            case PersonalLinkVerifier.Valid link ->
                    status(link.space().id(), presented.meetingId())
                            .map(meeting -> grant(link, meeting))
                            .orElseGet(LinkExchangeOutcome.Unknown::new);
        };
    }

    /** Falls back to the last response if proposal-service is down, so that voting can go on. */
    private Optional<Status> status(UUID spaceId, UUID meetingId) {
        try {
            Optional<Status> status =
                    meetings.meeting(spaceId, meetingId)
                            .filter(meeting -> meeting.state() != MeetingState.DRAFT)
                            .map(Status::of);
            status.ifPresent(found -> lastSeen.put(meetingId, found));
            return status;
        } catch (ProblemException unavailable) {
            return Optional.of(
                    Optional.ofNullable(lastSeen.getIfPresent(meetingId))
                            .filter(known -> known.spaceId().equals(spaceId))
                            .orElseThrow(() -> unavailable));
        }
    }

    private LinkExchangeOutcome grant(PersonalLinkVerifier.Valid link, Status meeting) {
        if (meeting.isRehearsal()) {
            throw UserProblem.FULL_SIGN_IN_REQUIRED.exception(
                    "A rehearsal has no personal links. Its officers sign in.");
        }
        Instant now = clock.instant();
        Optional<Instant> over = meeting.overAt();
        if (over.filter(at -> at.plus(READ_ACCESS_AFTER_MEETING).isBefore(now)).isPresent()) {
            return new LinkExchangeOutcome.VoteOver();
        }
        BallotLinkRows.LinkOwner holder = link.holder();
        MeetingGrant grant =
                new MeetingGrant(
                        meeting.spaceId(), meeting.id(), holder.byLetter(), over.isPresent());
        Key key = new Key(meeting.id(), holder.id(), link.linkId());
        if (!grant.readOnly() && !primary.call(c -> MeetingLinkRows.isUsed(c, key))) {
            recordFirstUse(key, grant, now);
        }
        return new LinkExchangeOutcome.Granted(
                new MeetingAccessView(
                        tokens.issueForBallot(
                                holder.id(),
                                holder.handle(),
                                link.linkId(),
                                grant,
                                now.plus(tokens.lifetime())),
                        "Bearer",
                        tokens.lifetime().toSeconds(),
                        link.voter(),
                        meeting.spaceId(),
                        link.voterSpace(),
                        grant.readOnly()));
    }

    /** Not private, so that the transaction interceptor applies. */
    @Transactional
    void recordFirstUse(Key key, MeetingGrant grant, Instant now) {
        if (primary.call(c -> MeetingLinkRows.markUsed(c, key, grant.byLetter(), now))) {
            outbox.append(
                    LinkUsed.TYPE,
                    key.accountId(),
                    new LinkUsed(
                            key.meetingId(),
                            grant.spaceId(),
                            key.accountId(),
                            grant.byLetter(),
                            now));
        }
    }
}
