package com.rechain.dao.voting.box.electorate;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.voting.box.electorate.store.Voter;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A voter's weight and delegations in the API, with the leaf hash in the electorate's Merkle tree.
 */
@JsonInclude(JsonInclude.Include.ALWAYS)
@Schema(name = "VoterView")
public record VoterView(
        UUID proposalId,
        UUID userId,
        @Schema(description = "The wallet, in a vote of token holders; leafHash covers it")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable String address,
        @Schema(
                        description =
                                "Only for a voter who was an invitee at the start: the id that leafHash has in place of userId")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable UUID inviteeId,
        @Schema(ref = "WholeNumber") String ownWeight,
        @Schema(ref = "WholeNumber", description = "Delegated by others, as it was frozen")
                String receivedWeight,
        @Schema(
                        ref = "WholeNumber",
                        description =
                                "The part of receivedWeight that delegators have taken back by voting in person; null while the vote is hidden")
                @Nullable String overriddenWeight,
        @Schema(
                        ref = "WholeNumber",
                        description =
                                "The weight of the voter's ballot now; while the vote is hidden, the weight at the start")
                String weight,
        @Schema(ref = "Sha256", description = "The entry's leaf under the electorate's merkleRoot")
                String leafHash,
        @Schema(ref = "Sha256", description = "RFC 6962 root over all received flows")
                @Nullable String sourcesRoot,
        @Schema(description = "The first 100 received flows; all of them are under /received")
                List<FlowView> received,
        @Schema(
                        description =
                                "The flows of the voter's own weight to delegates, who vote with it unless the voter does")
                List<FlowView> given) {

    /** Weight that its owner has delegated. The last delegate on its path may vote with it. */
    @Schema(name = "Flow")
    @JsonInclude(JsonInclude.Include.ALWAYS)
    public record FlowView(
            @Schema(
                            description =
                                    "Its number in the electorate; sourcesRoot hashes the flows in this order")
                    int number,
            UUID ownerId,
            @Schema(description = "The owner's wallet, in a vote of token holders")
                    @JsonInclude(JsonInclude.Include.NON_NULL)
                    @Nullable String ownerAddress,
            @Schema(ref = "WholeNumber") String amount,
            @JsonRawValue
                    @Schema(
                            implementation = Hop[].class,
                            description =
                                    "The delegates that it passes through; the last one may vote with it")
                    String path,
            @Schema(
                            description =
                                    "The voter on its path who took it back by voting; null if there is none, and while the vote is hidden")
                    @Nullable UUID overriddenBy) {

        public FlowView sealed() {
            return new FlowView(number, ownerId, ownerAddress, amount, path, null);
        }
    }

    /** A delegate on the path of a flow. */
    @Schema(name = "FlowHop")
    public record Hop(
            UUID delegateId,
            @Schema(
                            description =
                                    "What the delegation is for: EVERYWHERE, SPACE, TOPIC: and a label, or PROPOSAL: and an id",
                            examples = "TOPIC:parks")
                    String scope,
            @Schema(description = "The part that was delegated, in hundredths of a percent")
                    int basisPoints) {}

    /** The same entry without the fields that reveal who has voted. */
    public VoterView sealed() {
        return new VoterView(
                proposalId,
                userId,
                address,
                inviteeId,
                ownWeight,
                receivedWeight,
                null,
                new BigInteger(ownWeight).add(new BigInteger(receivedWeight)).toString(),
                leafHash,
                sourcesRoot,
                received.stream().map(FlowView::sealed).toList(),
                given.stream().map(FlowView::sealed).toList());
    }

    static VoterView of(
            UUID proposalId,
            Voter voter,
            @Nullable UUID inviteeId,
            List<FlowView> received,
            List<FlowView> given) {
        Voter frozen = inviteeId == null ? voter : Voter.invitee(inviteeId, voter.ownWeight());
        return new VoterView(
                proposalId,
                voter.voterId(),
                voter.address(),
                inviteeId,
                voter.ownWeight().toString(),
                voter.receivedWeight().toString(),
                voter.overriddenWeight().toString(),
                voter.weight().toString(),
                HexFormat.of().formatHex(frozen.leafHash()),
                voter.sourcesRoot(),
                received,
                given);
    }
}
