package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.box.meeting.CheckInDeskState;
import com.rechain.dao.voting.box.meeting.JournalEntry;
import com.rechain.dao.voting.box.meeting.MeetingFloorState;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The reason why a member's proxy does not carry their weight at the moment. */
public record UncountedProxy(
        Cause cause,
        UUID holderId,
        @Schema(description = "The vote that began before the proxy, for GIVEN_DURING_VOTE")
                @Nullable UUID proposalId) {

    /** The possible reasons. HOLDER_GAVE_PROXY occurs only in data from release 84c56053. */
    @Schema(name = "UncountedProxyCause")
    public enum Cause {
        UNCONFIRMED,
        HOLDER_NO_MEMBER,
        HOLDER_GAVE_PROXY,
        HOLDER_NOT_IN,
        HOLDER_LEFT,
        GIVEN_DURING_VOTE
    }

    /**
     * Empty if the member has given no proxy, or if it counts.
     *
     * @param members includes the holder, unless they have left the space
     */
    public static Optional<UncountedProxy> of(
            MeetingFloorState floor, UUID giver, Set<UUID> members) {
        CheckInDeskState desk = floor.desk();
        UUID holder = desk.proxyHolders().get(giver);
        if (holder == null) {
            return Optional.ofNullable(desk.pendingProxies().get(giver))
                    .map(JournalEntry::holderId)
                    .map(named ->
                            because(
                                    members.contains(named)
                                            ? Cause.UNCONFIRMED
                                            : Cause.HOLDER_NO_MEMBER,
                                    named));
        }
        if (!members.contains(holder)) {
            return Optional.of(because(Cause.HOLDER_NO_MEMBER, holder));
        }
        if (desk.proxyHolders().containsKey(holder)) {
            return Optional.of(because(Cause.HOLDER_GAVE_PROXY, holder));
        }
        if (!floor.isPostal() && !desk.present().contains(holder)) {
            boolean hasCome =
                    desk.journal().lines().stream()
                            .anyMatch(line ->
                                    line.kind() == JournalLine.Kind.IN
                                            && line.memberId().equals(holder));
            return Optional.of(because(hasCome ? Cause.HOLDER_LEFT : Cause.HOLDER_NOT_IN, holder));
        }
        MemberJournal own = MemberJournal.of(giver, desk.journal().lines().stream());
        return VotePeriod.undecided(floor)
                .filter(vote -> !holder.equals(own.journal().proxiesAt(vote.openedAt()).get(giver)))
                .map(MeetingVote::proposalId)
                .map(vote -> new UncountedProxy(Cause.GIVEN_DURING_VOTE, holder, vote));
    }

    private static UncountedProxy because(Cause cause, UUID holder) {
        return new UncountedProxy(cause, holder, null);
    }
}
