package com.rechain.dao.user.spaces.members.invitation;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.user.spaces.core.weight.Weight;
import java.time.Instant;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An invitation as the owners and admins of its space see it. */
@Schema(name = "Invitation")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record InvitationView(
        UUID id,
        UUID spaceId,
        InvitationKind kind,
        @Schema(description = "The invited account, if kind is ACCOUNT") @Nullable UUID userId,
        @Schema(examples = "ada") @Nullable String handle,
        @Schema(examples = "Ada Lovelace") @Nullable String displayName,
        @Schema(
                        examples = "ada@example.org",
                        description = "The invited address, if kind is ADDRESS")
                @Nullable String email,
        @Schema(
                        description =
                                "If kind is LINK: everyone who has it can join on the page /invitation-links/{token} of this platform,"
                                        + " or with POST /api/v1/invitation-links/{token}")
                @Nullable String token,
        SpaceRole role,
        @Schema(
                        implementation = String.class,
                        examples = "250",
                        pattern = Weight.FORM,
                        description = "If it is missing, the space gives the weight")
                @Nullable Weight weight,
        @Schema(examples = "We would love to have you.") String message,
        InvitationState state,
        @Schema(description = "How many people have joined, if kind is LINK") int uses,
        UUID invitedBy,
        Instant createdAt,
        Instant sentAt,
        Instant expiresAt,
        @Nullable Instant answeredAt,
        @Schema(
                        examples = "Ada Lovelace",
                        description = "The name that the inviter gave, if kind is ADDRESS")
                @Nullable String name,
        @Schema(
                        examples = "de",
                        description = "The language that the inviter chose, if kind is ADDRESS")
                @Nullable String locale,
        @Schema(
                        description =
                                "Why its latest mail was not delivered. Missing if no problem is known, or if the invitation is closed")
                @Nullable MailProblem mailProblem,
        @Schema(description = "Why it has ended, if it was neither answered nor taken back")
                @Nullable InvitationEndReason endReason) {}
