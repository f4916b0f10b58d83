package com.rechain.dao.user.spaces.voting.electorate.invitee;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** How many people could vote if a vote began now. */
@Schema(
        name = "ElectorateSize",
        requiredProperties = {
            "members",
            "voters",
            "invitees",
            "inviteesWithWeight",
            "weightsDiffer"
        })
public record ElectorateSizeView(
        @Schema(examples = "2") long members,
        @Schema(
                        examples = "1",
                        description =
                                "Members whose own weight is above 0; in a token space, the listed holders")
                long voters,
        @Schema(
                        examples = "5",
                        description = "People with an open invitation to their account or address")
                long invitees,
        @Schema(
                        examples = "5",
                        description =
                                "Those of them whom the rule inviteesEligible counts: they would get a weight above 0")
                long inviteesWithWeight,
        @Schema(description = "Whether the weights above 0 are not all the same")
                boolean weightsDiffer) {}
