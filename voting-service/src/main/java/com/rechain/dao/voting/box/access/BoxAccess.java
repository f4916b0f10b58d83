package com.rechain.dao.voting.box.access;

import com.rechain.dao.platform.domain.member.Memberships;
import com.rechain.dao.platform.domain.space.Membership;
import com.rechain.dao.platform.http.CacheControlValues;
import com.rechain.dao.platform.http.auth.CurrentCaller;
import com.rechain.dao.voting.box.BallotBoxes;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.electorate.ElectorateReads;
import com.rechain.dao.voting.box.space.SpaceVisibility;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks who may see a vote's ballot box. In a private space, only current members may see boxes
 * and vote. All others get "not found", including members who left after the vote began.
 */
@ApplicationScoped
public class BoxAccess {
    private final BallotBoxes boxes;
    private final SpaceVisibility visibility;
    private final ElectorateReads electorate;
    private final Memberships members;
    private final CurrentCaller caller;

    BoxAccess(
            BallotBoxes boxes,
            SpaceVisibility visibility,
            ElectorateReads electorate,
            Memberships members,
            CurrentCaller caller) {
        this.boxes = boxes;
        this.visibility = visibility;
        this.electorate = electorate;
        this.members = members;
        this.caller = caller;
    }

    /**
     * The box of a proposal, if this user may see it. An empty user id stands for a caller who is
     * not signed in.
     */
    public Optional<Box> find(UUID proposalId, Optional<UUID> userId) {
        return boxes.find(proposalId).filter(box -> maySee(box, userId));
    }

    /** Responds with {@code answer} if the current caller may see the box, and with 404 if not. */
    public Response ifVisible(UUID proposalId, Function<Box, Response> answer) {
        return find(proposalId, caller.userId())
                .map(answer)
                .orElseGet(CacheableResponses::noProposal);
    }

    /**
     * The box, if cached data alone shows that this user may see it. If the result is empty, call
     * {@link #find}. Never blocks.
     */
    public Optional<Box> findInMemory(UUID proposalId, @Nullable UUID userId) {
        return boxes.findInMemory(proposalId)
                .filter(box ->
                        visibility.isKnownPublic(box.spaceId())
                                || (userId != null
                                        && members.isKnownMember(box.spaceId(), userId)));
    }

    /**
     * The Cache-Control header for responses about a box: those of private spaces are never cached.
     */
    public String cacheControl(Box box) {
        return visibility.isPrivate(box.spaceId())
                ? CacheControlValues.NO_STORE
                : CacheControlValues.FOR_EVERYONE;
    }

    /**
     * Whether a voter of a space may still see its votes: those of a private space are hidden from
     * former members. Without user-service, voters count as members.
     */
    public boolean isOpenTo(UUID spaceId, UUID voterId) {
        return !visibility.isPrivate(spaceId)
                || !(members.find(spaceId, voterId) instanceof Membership.NotMember);
    }

    /** Whether this user may see a box that the caller has read already. */
    public boolean maySee(Box box, Optional<UUID> userId) {
        return seenBy(userId).test(box);
    }

    /** Like {@link #maySee}, for the boxes of one request. It looks each membership up once. */
    public Predicate<Box> seenBy(Optional<UUID> userId) {
        Map<UUID, Membership> known = new HashMap<>();
        return box ->
                !visibility.isPrivate(box.spaceId())
                        || userId.filter(user ->
                                        isMember(
                                                box,
                                                user,
                                                known.computeIfAbsent(
                                                        box.spaceId(),
                                                        space -> members.find(space, user))))
                                .isPresent();
    }

    private boolean isMember(Box box, UUID user, Membership membership) {
        return switch (membership) {
            case Membership.Member _ -> true;
            case Membership.NotMember _ -> false;
            // Without user-service the vote goes on: voters of the frozen electorate count as
            // members.
            case Membership.Unknown _ -> electorate.isVoter(box.proposalId(), user);
        };
    }
}
