package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Optional parts of the rules. Parts with their default value are left out of the canonical text.
 * So rules that are older than such a part keep their hash.
 *
 * @param veto null if no ballot can be a veto
 * @param defaultOption null if no option means "none of the others"
 * @param tieSeed the seed for {@link TieRule#SEEDED_DRAW}, published before the vote; otherwise
 *     null
 * @param finalMinutes the last minutes of the vote, in which ballots cannot be changed under {@link
 *     ChangeOfVote#UNTIL_LAST}; otherwise 0
 * @param survey whether the vote only asks and decides nothing
 * @param inviteesEligible whether people with an open personal invitation at the start are part of
 *     the electorate
 * @param secret how ballots are encrypted; null if they are not secret
 * @param oneMemberOneVote whether each voter has one whole vote, whatever weight the space gives
 *     them
 * @param leastBallots the number of secret ballots below which no total is decrypted
 * @param secondRound whether another vote fills the seats for which too few reach the thresholds;
 *     in JSON, it is a field of {@code method}
 * @param chairEnds whether a chair can close and extend the vote; in JSON, {@code ending.chair}
 * @param paper whether tellers can enter ballots after the end
 * @param mostOwners how many members one delegate can represent, or 0 for any number; in JSON, it
 *     is a field of {@code delegation}
 * @param token the token whose holders vote; null if the members of the space do
 */
public record Provisions(
        @Nullable VetoRule veto,
        @Nullable DefaultOption defaultOption,
        @Nullable String tieSeed,
        long finalMinutes,
        EndingRule ending,
        DelegationRule delegation,
        boolean survey,
        boolean inviteesEligible,
        @Nullable SecretProtocol secret,
        boolean oneMemberOneVote,
        long leastBallots,
        boolean secondRound,
        boolean chairEnds,
        boolean paper,
        long mostOwners,
        @Nullable TokenRule token) {

    /** The default values. */
    public static final Provisions USUAL =
            new Provisions(null, null, null, 0, EndingRule.FIXED, DelegationRule.DIRECT, false);

    /** Provisions of a vote without a token. */
    public Provisions(
            @Nullable VetoRule veto,
            @Nullable DefaultOption defaultOption,
            @Nullable String tieSeed,
            long finalMinutes,
            EndingRule ending,
            DelegationRule delegation,
            boolean survey,
            boolean inviteesEligible,
            @Nullable SecretProtocol secret,
            boolean oneMemberOneVote,
            long leastBallots,
            boolean secondRound,
            boolean chairEnds,
            boolean paper,
            long mostOwners) {
        this(
                veto,
                defaultOption,
                tieSeed,
                finalMinutes,
                ending,
                delegation,
                survey,
                inviteesEligible,
                secret,
                oneMemberOneVote,
                leastBallots,
                secondRound,
                chairEnds,
                paper,
                mostOwners,
                null);
    }

    /** Provisions with the space's weights, and no minimum number of ballots to decrypt. */
    public Provisions(
            @Nullable VetoRule veto,
            @Nullable DefaultOption defaultOption,
            @Nullable String tieSeed,
            long finalMinutes,
            EndingRule ending,
            DelegationRule delegation,
            boolean survey,
            boolean inviteesEligible,
            @Nullable SecretProtocol secret) {
        this(
                veto,
                defaultOption,
                tieSeed,
                finalMinutes,
                ending,
                delegation,
                survey,
                inviteesEligible,
                secret,
                false,
                1,
                false,
                false,
                false,
                0,
                null);
    }

    /** Provisions of a vote that is not secret. */
    public Provisions(
            @Nullable VetoRule veto,
            @Nullable DefaultOption defaultOption,
            @Nullable String tieSeed,
            long finalMinutes,
            EndingRule ending,
            DelegationRule delegation,
            boolean survey,
            boolean inviteesEligible) {
        this(
                veto,
                defaultOption,
                tieSeed,
                finalMinutes,
                ending,
                delegation,
                survey,
                inviteesEligible,
                null);
    }

    /** Provisions under which only members are eligible. */
    public Provisions(
            @Nullable VetoRule veto,
            @Nullable DefaultOption defaultOption,
            @Nullable String tieSeed,
            long finalMinutes,
            EndingRule ending,
            DelegationRule delegation,
            boolean survey) {
        this(veto, defaultOption, tieSeed, finalMinutes, ending, delegation, survey, false);
    }

    void write(ObjectNode target) {
        if (veto != null) {
            veto.write(target.putObject("veto"));
        }
        if (defaultOption != null) {
            defaultOption.write(target.putObject("defaultOption"));
        }
        if (tieSeed != null) {
            target.put("tieSeed", tieSeed);
        }
        if (finalMinutes > 0) {
            target.put("finalMinutes", Long.toString(finalMinutes));
        }
        if (!ending.equals(EndingRule.FIXED)) {
            ending.write(target.putObject("ending"));
        }
        if (chairEnds) {
            target.withObjectProperty("ending").put("chair", true);
        }
        if (!delegation.equals(DelegationRule.DIRECT) || mostOwners > 0) {
            delegation.write(target.putObject("delegation"));
        }
        if (mostOwners > 0) {
            target.withObjectProperty("delegation").put("mostOwners", Long.toString(mostOwners));
        }
        if (token != null) {
            target.set("token", token.toJson());
        }
        if (paper) {
            target.put("paper", true);
        }
        if (survey) {
            target.put("survey", true);
        }
        if (inviteesEligible) {
            target.put("inviteesEligible", true);
        }
        if (secret != null) {
            target.put("secret", secret.code());
        }
        if (oneMemberOneVote) {
            target.put("oneMemberOneVote", true);
        }
        if (leastBallots > 1) {
            target.put("leastBallots", Long.toString(leastBallots));
        }
    }
}
