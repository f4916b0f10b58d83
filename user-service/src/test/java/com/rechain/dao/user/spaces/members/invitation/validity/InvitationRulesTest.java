package com.rechain.dao.user.spaces.members.invitation.validity;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.user.spaces.core.roster.MembershipState;
import com.rechain.dao.user.spaces.members.invitation.Invitation;
import com.rechain.dao.user.spaces.members.invitation.InvitationEndReason;
import com.rechain.dao.user.spaces.members.invitation.InvitationEnding;
import com.rechain.dao.user.spaces.members.invitation.InvitationOffer;
import com.rechain.dao.user.spaces.members.invitation.InvitationState;
import com.rechain.dao.user.spaces.members.invitation.Invitee;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules for every sender, every role, every person and every order of invitations. */
class InvitationRulesTest {
    private static final Instant SENT = Instant.parse("2026-03-01T12:00:00Z");
    private static final Instant NOW = SENT.plusSeconds(3_600);
    private static final UUID ADA = Ids.next();
    private static final UUID OWNER = Ids.next();
    private static final UUID GONE = Ids.next();
    private static final InvitedPerson STRANGER = new InvitedPerson(ADA, null, null, null, null);

    @ParameterizedTest
    @EnumSource(SpaceRole.class)
    void aSenderBacksOnlyWhatTheyCouldOfferNow(SpaceRole offered) {
        Invitation invitation = invitation(offered, OWNER, SENT);
        Set<SpaceRole> givers =
                Set.of(SpaceRole.MEMBER, SpaceRole.AUTHOR, SpaceRole.MODERATOR).contains(offered)
                        ? Set.of(SpaceRole.OWNER, SpaceRole.ADMIN)
                        : Set.of(SpaceRole.OWNER);

        for (SpaceRole role : SpaceRole.values()) {
            assertThat(
                            InvitationRules.senderMayStillGrant(
                                    invitation, new InvitationSender.Member(role, SENT)))
                    .as("as %s", role)
                    .isEqualTo(givers.contains(role));
            assertThat(
                            InvitationRules.senderMayStillGrant(
                                    invitation, new InvitationSender.Member(role, NOW)))
                    .as("back as %s", role)
                    .isFalse();
        }
        assertThat(InvitationRules.senderMayStillGrant(invitation, new InvitationSender.Gone()))
                .isFalse();
        assertThat(InvitationRules.senderMayStillGrant(invitation, new InvitationSender.Proposal()))
                .isTrue();
    }

    @ParameterizedTest(name = "{0} at {1}, declined at {2}: {4}")
    @CsvSource({
        ",         ,   ,         ,",
        ",         , -1,         ,",
        ",         ,  1, DECLINED, DECLINED_ANOTHER",
        "ACTIVE,  -1,   , ACCEPTED, JOINED_OTHERWISE",
        "ACTIVE,  -1, -1, ACCEPTED, JOINED_OTHERWISE",
        "ACTIVE,  -1,  1, ACCEPTED, JOINED_OTHERWISE",
        "ACTIVE,   1,   , ACCEPTED, JOINED_OTHERWISE",
        "ACTIVE,   1, -1, ACCEPTED, JOINED_OTHERWISE",
        "ACTIVE,   1,  1, ACCEPTED, JOINED_OTHERWISE",
        "BANNED,  -1,   ,  REVOKED, BANNED",
        "BANNED,  -1, -1,  REVOKED, BANNED",
        "BANNED,  -1,  1,  REVOKED, BANNED",
        "BANNED,   1,   ,  REVOKED, BANNED",
        "BANNED,   1, -1,  REVOKED, BANNED",
        "BANNED,   1,  1,  REVOKED, BANNED",
        "LEFT,    -1,   ,         ,",
        "LEFT,    -1, -1,         ,",
        "LEFT,    -1,  1, DECLINED, DECLINED_ANOTHER",
        "LEFT,     1,   ,  REVOKED, MEMBERSHIP_ENDED",
        "LEFT,     1, -1,  REVOKED, MEMBERSHIP_ENDED",
        "LEFT,     1,  1,  REVOKED, MEMBERSHIP_ENDED",
        "REMOVED, -1,   ,         ,",
        "REMOVED, -1, -1,         ,",
        "REMOVED, -1,  1, DECLINED, DECLINED_ANOTHER",
        "REMOVED,  1,   ,  REVOKED, MEMBERSHIP_ENDED",
        "REMOVED,  1, -1,  REVOKED, MEMBERSHIP_ENDED",
        "REMOVED,  1,  1,  REVOKED, MEMBERSHIP_ENDED",
    })
    void whatThePersonHasDoneSinceEndsIt(
            @Nullable MembershipState state,
            @Nullable Integer changed,
            @Nullable Integer declined,
            @Nullable InvitationState closedAs,
            @Nullable InvitationEndReason reason) {
        InvitedPerson person = new InvitedPerson(ADA, null, state, after(changed), after(declined));

        Optional<InvitationEnding> ending =
                InvitationRules.ending(invitation(SpaceRole.MEMBER, OWNER, SENT), person, NOW);

        assertThat(ending.map(InvitationEnding::state)).isEqualTo(Optional.ofNullable(closedAs));
        assertThat(ending.map(InvitationEnding::reason)).isEqualTo(Optional.ofNullable(reason));
    }

    @Test
    void anInvitationCountsAsAcceptedByAMemberOnlyBeforeItExpires() {
        Invitation invitation = invitation(SpaceRole.MEMBER, OWNER, SENT);
        InvitedPerson member = new InvitedPerson(ADA, null, MembershipState.ACTIVE, NOW, null);

        assertThat(InvitationRules.ending(invitation, member, NOW))
                .contains(
                        new InvitationEnding(
                                InvitationState.ACCEPTED,
                                InvitationEndReason.JOINED_OTHERWISE,
                                ADA));
        assertThat(InvitationRules.ending(invitation, member, invitation.expiresAt()))
                .contains(InvitationEnding.revoked(InvitationEndReason.JOINED_OTHERWISE));
    }

    @Test
    void theLatestBackedInvitationIsValidInEveryOrder() {
        Invitation older = invitation(SpaceRole.ADMIN, OWNER, SENT);
        Invitation latest = invitation(SpaceRole.MEMBER, OWNER, SENT.plusSeconds(1));
        Invitation unbacked = invitation(SpaceRole.OWNER, GONE, SENT.plusSeconds(2));

        for (List<Invitation> order : Orders.of(List.of(older, latest, unbacked))) {
            assertThat(InvitationRules.endings(STRANGER, order, InvitationRulesTest::sender, NOW))
                    .isEqualTo(
                            Map.of(
                                    older, InvitationEnding.revoked(InvitationEndReason.REPLACED),
                                    unbacked,
                                            InvitationEnding.revoked(
                                                    InvitationEndReason.SENDER_LOST_ROLE)));
        }
    }

    private static InvitationSender sender(UUID id) {
        return id.equals(GONE)
                ? new InvitationSender.Gone()
                : new InvitationSender.Member(SpaceRole.OWNER, SENT);
    }

    private static @Nullable Instant after(@Nullable Integer seconds) {
        return seconds == null ? null : SENT.plusSeconds(seconds);
    }

    private static Invitation invitation(SpaceRole role, UUID by, Instant at) {
        return new Invitation(
                Ids.next(),
                Ids.next(),
                new Invitee.Account(ADA),
                new InvitationOffer(role, null, ""),
                InvitationState.PENDING,
                0,
                by,
                at,
                at,
                at.plus(Duration.ofDays(30)),
                null);
    }
}
