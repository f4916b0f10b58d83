package com.rechain.dao.voting.casting;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.voting.box.ballot.CurrentBallot;
import com.rechain.dao.voting.casting.writer.decision.BallotDecision;
import java.math.BigInteger;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** The outcome that a ballot would have if it were cast now. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BallotPreview(
        @JsonRawValue @Schema(ref = "Choice") String choice,
        @Schema(
                        description =
                                "FIRST, REPLACE or REPEAT if the ballot would be accepted; otherwise the reason why not",
                        enumeration = {
                            "FIRST",
                            "REPLACE",
                            "REPEAT",
                            "NOT_ELIGIBLE",
                            "NO_WEIGHT_LEFT",
                            "ALREADY_VOTED",
                            "NOT_OPEN",
                            "NOT_PRESENT"
                        })
                String outcome,
        @Schema(
                        ref = "WholeNumber",
                        description = "The weight that it would have; only if it would be accepted")
                @Nullable String weight,
        @Schema(description = "The revision that it would replace, or that cannot be replaced")
                @Nullable Integer replaces,
        @Schema(ref = "VoteState") @Nullable String state) {

    static BallotPreview notPresent(Choice choice) {
        return new BallotPreview(choice.canonical(), "NOT_PRESENT", null, null, null);
    }

    static BallotPreview of(Choice choice, BallotDecision ruling) {
        String text = choice.canonical();
        return switch (ruling) {
            case BallotDecision.First(BigInteger weight) ->
                    new BallotPreview(text, "FIRST", weight.toString(), null, null);
            case BallotDecision.Replace(CurrentBallot current, BigInteger weight) ->
                    new BallotPreview(text, "REPLACE", weight.toString(), current.revision(), null);
            case BallotDecision.Repeat(CurrentBallot current) ->
                    new BallotPreview(text, "REPEAT", current.weight().toString(), null, null);
            case BallotDecision.NotEligible() ->
                    new BallotPreview(text, "NOT_ELIGIBLE", null, null, null);
            case BallotDecision.NoWeightLeft() ->
                    new BallotPreview(text, "NO_WEIGHT_LEFT", null, null, null);
            case BallotDecision.AlreadyVoted(int revision, _) ->
                    new BallotPreview(text, "ALREADY_VOTED", null, revision, null);
            case BallotDecision.WrongRevision _, BallotDecision.GiverVoted _ ->
                    throw new IllegalArgumentException("a preview has no signature and no giver");
            case BallotDecision.NotOpen(String state, _, _) ->
                    new BallotPreview(text, "NOT_OPEN", null, null, state);
        };
    }
}
