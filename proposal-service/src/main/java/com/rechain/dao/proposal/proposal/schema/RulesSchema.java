package com.rechain.dao.proposal.proposal.schema;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * Voting rules, for the OpenAPI document only. {@code RulesSchemaTest} compares them with {@code
 * docs/formats/vote-file.schema.json}.
 */
@Schema(
        name = "Rules",
        nullable = true,
        description =
                "How a vote is counted and decided. Authors and spaces write only what differs from the defaults. The frozen rules are complete."
                        + " docs/formats/vote-file.md describes every field.")
public record RulesSchema(
        @Schema(
                        enumeration = {
                            "basic",
                            "optimistic",
                            "single-choice",
                            "approval",
                            "weighted",
                            "quadratic",
                            "score",
                            "borda",
                            "ranked-choice",
                            "stv",
                            "copeland",
                            "schulze",
                            "budget"
                        },
                        description = "The voting system of the proposal.")
                String system,
        @Schema(
                        enumeration = {
                            "snapshot-basic",
                            "openzeppelin-governor",
                            "compound-bravo",
                            "aragon-majority",
                            "dao-dao-single",
                            "realms",
                            "cosmos-gov",
                            "debian"
                        },
                        description =
                                "The preset that the other values come from. Frozen rules contain the values themselves.")
                String preset,
        MethodSchema method,
        Quorum quorum,
        Approval approval,
        Support minimumApproval,
        @Schema(enumeration = {"NONE", "UNTIL_CLOSE", "UNTIL_LAST"}) String changeOfVote,
        @Schema(enumeration = {"PUBLIC_LIVE", "HIDDEN_UNTIL_CLOSE"}) String visibility,
        @Schema(enumeration = {"DEFEAT", "STATUS_QUO", "RUNOFF", "SEEDED_DRAW"}) String ties,
        @Schema(
                        minLength = 1,
                        maxLength = 200,
                        description = "The seed of the random draw for SEEDED_DRAW.")
                String tieSeed,
        @Schema(
                        pattern = NUMBER,
                        description =
                                "UNTIL_LAST: the number of minutes before the end in which ballots can no longer be changed.")
                String finalMinutes,
        Veto veto,
        DefaultOption defaultOption,
        Ending ending,
        Delegation delegation,
        TokenSchema token,
        @Schema(description = "Whether the vote is a survey, which decides nothing.")
                boolean survey,
        @Schema(
                        description =
                                "Whether people with an open personal invitation at the start count as eligible. They can vote once they accept.")
                boolean inviteesEligible,
        @Schema(
                        enumeration = "belenios-3.3.0",
                        description =
                                "Makes ballots secret, by this protocol. For basic, optimistic, single-choice, approval, budget and score.")
                String secret,
        @Schema(
                        description =
                                "Whether each voter has one vote, whatever weight the space gives them. Amounts in the rules then count votes.")
                boolean oneMemberOneVote,
        @Schema(
                        pattern = RulesSchema.NUMBER,
                        description =
                                "The number of secret ballots below which nothing is decrypted, from 1 to 100,000; 1 if it is missing.")
                String leastBallots,
        @Schema(description = "Whether tellers may enter paper ballots. Only in meetings.")
                boolean paper,
        @Schema(
                        enumeration = {"1", "2"},
                        description =
                                "Which edition of the rules for ties applies. Complete rules without it use the first edition.")
                String edition) {
    public static final String REFERENCE = "#/components/schemas/Rules";

    static final String NUMBER = "^(0|[1-9][0-9]{0,37})$";

    /** The participation that a vote needs. */
    @Schema(
            name = "QuorumRule",
            requiredProperties = {"base", "comparison"},
            description =
                    "The participation that a vote needs: an amount of weight, or a share of all weight.")
    public record Quorum(
            @Schema(
                            enumeration = {
                                "CAST",
                                "FOR_ABSTAIN",
                                "FOR",
                                "AGAINST",
                                "TURNOUT",
                                "PRESENT_OR_REPRESENTED",
                                "PRESENT",
                                "PRESENT_WEIGHT"
                            })
                    String base,
            @Schema(enumeration = {"GT", "GE"}) String comparison,
            @Schema(pattern = NUMBER) String amount,
            @Schema(pattern = NUMBER) String numerator,
            @Schema(pattern = NUMBER) String denominator) {}

    /** The majority that decides. */
    @Schema(
            name = "ApprovalRule",
            requiredProperties = {"base", "comparison", "numerator", "denominator"},
            description = "The share that must be in favour. Basic votes always have this rule.")
    public record Approval(
            @Schema(enumeration = {"FOR_AGAINST", "CAST", "ELIGIBLE", "PRESENT_WEIGHT"})
                    String base,
            @Schema(enumeration = {"GT", "GE"}) String comparison,
            @Schema(pattern = NUMBER) String numerator,
            @Schema(pattern = NUMBER) String denominator) {}

    /** The weight in favour that a vote needs, no matter how much is against. */
    @Schema(
            name = "SupportRule",
            requiredProperties = "comparison",
            description =
                    "The weight in favour that a vote needs, no matter how much is against: an amount, or a share of all weight.")
    public record Support(
            @Schema(enumeration = {"GT", "GE"}) String comparison,
            @Schema(pattern = NUMBER) String amount,
            @Schema(pattern = NUMBER) String numerator,
            @Schema(pattern = NUMBER) String denominator) {}

    /** The share of vetoes that defeats a basic vote. */
    @Schema(
            name = "VetoRule",
            requiredProperties = {"base", "comparison", "numerator", "denominator"},
            description =
                    "The share of vetoes that defeats a basic vote. The vote then has a fourth choice, Veto.")
    public record Veto(
            @Schema(enumeration = {"CAST", "ELIGIBLE"}) String base,
            @Schema(enumeration = {"GT", "GE"}) String comparison,
            @Schema(pattern = NUMBER) String numerator,
            @Schema(pattern = NUMBER) String denominator) {}

    /** The option that stands for none of the others. */
    @Schema(
            name = "DefaultOptionRule",
            description = "The option that stands for none of the others.")
    public record DefaultOption(
            @Schema(
                            minimum = "1",
                            description =
                                    "The number of the option. Without it, the last option is meant.")
                    int option,
            OptionQuorum quorum,
            List<OptionMajority> majorities) {}

    /** How much weight must prefer an option to the default one. */
    @Schema(
            name = "OptionQuorumRule",
            description =
                    "The weight that must prefer an option to the default one: an amount, or a multiple of a root.")
    public record OptionQuorum(@Schema(pattern = NUMBER) String amount, Roots roots) {}

    /** A multiple of the square root of all eligible weight. */
    @Schema(
            name = "RootsRule",
            requiredProperties = {"numerator", "denominator"},
            description = "A multiple of the square root of all eligible weight.")
    public record Roots(
            @Schema(pattern = NUMBER) String numerator,
            @Schema(pattern = NUMBER) String denominator) {}

    /** The majority that one option needs over the default one. */
    @Schema(
            name = "OptionMajorityRule",
            requiredProperties = {"option", "numerator", "denominator"},
            description = "The majority that one option needs over the default one.")
    public record OptionMajority(
            @Schema(minimum = "1") int option,
            @Schema(pattern = NUMBER) String numerator,
            @Schema(pattern = NUMBER) String denominator) {}

    /** The rules that may move the end of a vote. */
    @Schema(name = "EndingRule", description = "The rules that may move the end of a vote.")
    public record Ending(
            @Schema(
                            pattern = NUMBER,
                            description =
                                    "How long the vote continues at least after the first ballot that reaches the quorum.")
                    String extensionSeconds,
            @Schema(description = "The weight in favour that ends the vote at once as passed.")
                    Support superQuorum,
            @Schema(
                            description =
                                    "Whether the vote ends as soon as no further ballot can change its outcome.")
                    boolean early,
            @Schema(
                            description =
                                    "Whether the chair can close and extend the vote. Outside a meeting, admins can.")
                    boolean chair) {}

    /** Whether delegates may vote with the weight of others. */
    @Schema(
            name = "DelegationRule",
            requiredProperties = "depth",
            description =
                    "How many delegates in a row weight may pass through, and how much one delegate may receive.")
    public record Delegation(
            @Schema(pattern = "^[0-8]$") String depth,
            Cap cap,
            @Schema(
                            pattern = NUMBER,
                            description =
                                    "The most members whom one delegate may represent. Only in meetings.")
                    String mostOwners) {}

    /** The maximum weight that one delegate may receive. */
    @Schema(
            name = "DelegationCap",
            description =
                    "The most weight that one delegate may receive: an amount, or a share of all weight.")
    public record Cap(
            @Schema(pattern = NUMBER) String amount,
            @Schema(pattern = NUMBER) String numerator,
            @Schema(pattern = NUMBER) String denominator) {}
}
