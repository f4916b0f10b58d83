package com.rechain.dao.tally.rules;

import com.rechain.dao.tally.json.Coded;
import java.math.BigInteger;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rules of other governance systems, as their code has them, with their usual numbers. Every
 * part can be replaced. When rules are frozen, a preset is written out in full, so the hash covers
 * the rules and not the name.
 *
 * <p>Some of these systems round their quorum. We use the exact fraction.
 */
public enum Preset implements Coded {
    /** Snapshot's "basic": more for than against; votes may change. */
    SNAPSHOT_BASIC(
            "snapshot-basic",
            quorum(QuorumBase.CAST, amount(0)),
            ApprovalRule.SIMPLE_MAJORITY,
            null,
            ChangeOfVote.UNTIL_CLOSE),
    /**
     * OpenZeppelin's Governor with GovernorCountingSimple and GovernorVotesQuorumFraction(4): for
     * and abstain reach 4 % of the supply, strictly more for than against, one vote each.
     */
    OPENZEPPELIN_GOVERNOR(
            "openzeppelin-governor",
            quorum(QuorumBase.FOR_ABSTAIN, share(4, 100)),
            ApprovalRule.SIMPLE_MAJORITY,
            null,
            ChangeOfVote.NONE),
    /** Compound's Governor Bravo: 400,000 units for, and strictly more for than against. */
    COMPOUND_BRAVO(
            "compound-bravo",
            quorum(QuorumBase.FOR, amount(400_000)),
            ApprovalRule.SIMPLE_MAJORITY,
            null,
            ChangeOfVote.NONE),
    /**
     * Aragon's majority voting: more for than against, a quorum of 10 %, and 10 % of all eligible
     * weight in favour. Votes may be replaced.
     */
    ARAGON_MAJORITY(
            "aragon-majority",
            quorum(QuorumBase.CAST, share(1, 10)),
            ApprovalRule.SIMPLE_MAJORITY,
            new MinimumApproval(Comparison.GE, share(1, 10)),
            ChangeOfVote.UNTIL_CLOSE),
    /** DAO DAO's single choice: a quorum of 20 % with abstentions, and more for than against. */
    DAO_DAO_SINGLE(
            "dao-dao-single",
            quorum(QuorumBase.CAST, share(20, 100)),
            ApprovalRule.SIMPLE_MAJORITY,
            null,
            ChangeOfVote.NONE),
    /** Realms: 60 % of the supply in favour, and more for than against. */
    REALMS(
            "realms",
            quorum(QuorumBase.CAST, amount(0)),
            ApprovalRule.SIMPLE_MAJORITY,
            new MinimumApproval(Comparison.GE, share(60, 100)),
            ChangeOfVote.UNTIL_CLOSE),
    /**
     * Cosmos' x/gov: a quorum of 33.4 %, and more for than against. Vetoes of more than 33.4 % of
     * the weight cast defeat the proposal. Votes may be replaced.
     */
    COSMOS_GOV(
            "cosmos-gov",
            basic(
                    quorum(QuorumBase.CAST, share(334, 1000)),
                    ApprovalRule.SIMPLE_MAJORITY,
                    null,
                    ChangeOfVote.UNTIL_CLOSE,
                    with(
                            new VetoRule(ApprovalBase.CAST, Comparison.GT, Fraction.of(334, 1000)),
                            null))),
    /**
     * Debian's general resolutions (Constitution, A.5): Schulze by winning votes. Unranked options
     * share the last place. The last option is the default option; every other one must beat it by
     * a strict majority, with at least 1.5 × √(eligible weight). For a supermajority, name the
     * option in {@code majorities}.
     */
    DEBIAN(
            "debian",
            new Rules(
                    SystemName.SCHULZE,
                    Method.defaultFor(SystemName.SCHULZE),
                    QuorumRule.NOTHING_NEEDED,
                    null,
                    null,
                    ChangeOfVote.UNTIL_CLOSE,
                    Visibility.PUBLIC_LIVE,
                    TieRule.STATUS_QUO,
                    with(
                            null,
                            new DefaultOption(
                                    null,
                                    new OptionQuorum.Roots(
                                            new Ratio(BigInteger.valueOf(3), BigInteger.TWO)),
                                    new TreeMap<>()))));

    private final String code;
    private final Rules rules;

    Preset(
            String code,
            QuorumRule quorum,
            ApprovalRule approval,
            @Nullable MinimumApproval minimum,
            ChangeOfVote changeOfVote) {
        this(code, basic(quorum, approval, minimum, changeOfVote, Provisions.USUAL));
    }

    Preset(String code, Rules rules) {
        this.code = code;
        this.rules = rules;
    }

    @Override
    public String code() {
        return code;
    }

    public Rules rules() {
        return rules;
    }

    private static Rules basic(
            QuorumRule quorum,
            ApprovalRule approval,
            @Nullable MinimumApproval minimum,
            ChangeOfVote changeOfVote,
            Provisions provisions) {
        return new Rules(
                SystemName.BASIC,
                null,
                quorum,
                approval,
                minimum,
                changeOfVote,
                Visibility.PUBLIC_LIVE,
                TieRule.DEFEAT,
                provisions);
    }

    private static Provisions with(@Nullable VetoRule veto, @Nullable DefaultOption none) {
        return new Provisions(veto, none, null, 0, EndingRule.FIXED, DelegationRule.DIRECT, false);
    }

    private static QuorumRule quorum(QuorumBase base, Threshold threshold) {
        return new QuorumRule(base, Comparison.GE, threshold);
    }

    private static Threshold amount(long amount) {
        return new Threshold.Amount(BigInteger.valueOf(amount));
    }

    private static Threshold share(long numerator, long denominator) {
        return new Threshold.OfEligible(Fraction.of(numerator, denominator));
    }
}
