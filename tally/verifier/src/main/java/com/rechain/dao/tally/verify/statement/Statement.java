package com.rechain.dao.tally.verify.statement;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.check.ShownVote;
import java.math.BigInteger;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The verifier's summary of one vote: its numbers, and how much weight rests on trust in the
 * platform or the officers. The checks add rows; it is printed if there is no discrepancy.
 */
public final class Statement {

    private final int number;
    private final ShownVote vote;
    private final JsonNode result;
    private final ResultTextRows count;
    private final Map<String, String> rows = new LinkedHashMap<>();
    private final Set<Remark> remarks = EnumSet.noneOf(Remark.class);
    private final Margin margin;
    private long onPlatform;
    private boolean platformDecides;
    private boolean officersDecide;

    Statement(int number, ShownVote vote, int weightDecimals, int onPaper) {
        this.number = number;
        this.vote = vote;
        result = Fields.json(vote.document());
        count =
                new ResultTextRows(
                        ElectionThresholds.addTo(result, vote.rules()),
                        vote.rules(),
                        weightDecimals);
        margin = Margin.of(result, vote.rules()).withEncrypted(ballots() - onPaper, vote.rules());
        rows.putAll(count.rows(margin));
        if (hasFixedAmount()) {
            remarks.add(Remark.FIXED_AMOUNT);
        }
        if (result.path("sealed").asText().equals("FEW_BALLOTS")) {
            remarks.add(Remark.FEW_BALLOTS);
        }
    }

    /** The vote's number among the decided votes of the archive, from 1. */
    public int number() {
        return number;
    }

    public Margin margin() {
        return margin;
    }

    /** The weight of all ballots, and the members who own it. */
    public Share cast() {
        return new Share(
                Fields.weight(result.path("cast"), "weight"),
                ballots() + result.at("/eligible/represented").asLong());
    }

    /** The number of ballots that have weight. */
    public long ballots() {
        return result.at("/cast/ballots").asLong();
    }

    /** Whether all the weight present, or outside a meeting all eligible weight, was cast. */
    public boolean haveAllVoted() {
        JsonNode eligible = result.path("eligible");
        return Fields.weight(eligible.has("present") ? eligible.get("present") : eligible, "weight")
                .equals(cast().weight());
    }

    public String amount(BigInteger weight) {
        return count.amount(weight);
    }

    public void add(String label, String text) {
        rows.put(label, text);
    }

    public void add(Remark remark) {
        remarks.add(remark);
    }

    /** Adds the rows on wallet signatures, given the weights of contract wallets' ballots. */
    public void addWallets(List<BigInteger> ofContracts) {
        BigInteger weight = ofContracts.stream().reduce(BigInteger.ZERO, BigInteger::add);
        Share contracts = new Share(weight, ofContracts.size());
        Share keys = new Share(cast().weight().subtract(weight), 0);
        add("On wallets' signatures", counted(keys, ballots() - ofContracts.size()));
        if (!contracts.isNone()) {
            add(
                    "On contracts' signatures, which only a node can check",
                    compared(counted(contracts, ofContracts.size()), contracts));
        }
    }

    public void addPlatform(Share share, long ballots) {
        onPlatform = ballots;
        platformDecides = margin.isReachedBy(share);
        add("On the platform's word", compared(counted(share, ballots), share));
    }

    public void addTellers(Share share, long ballots) {
        add("On the tellers' word", compared(counted(share, ballots), share));
    }

    /** Adds a row for members whose vote an officer has influenced, or could have. */
    public void addMembers(String label, Share share) {
        add(label, compared(members(share), share));
    }

    /** Adds an indented sub-row below the previous row. */
    public void addPart(String label, Share share) {
        add("  " + label, members(share));
    }

    /** Records whether the combined share of tellers and desk can change the outcome. */
    public void setOfficers(Share share) {
        officersDecide = margin.isReachedBy(share);
    }

    void print(String heading, Findings findings) {
        findings.note("%s: %s", heading, vote.title());
        rows.forEach((label, text) -> findings.note("  %s: %s", label, text));
        remarks.forEach(remark -> findings.note("  %s", remark.sentence));
    }

    long platformBallots() {
        return onPlatform;
    }

    boolean platformDecides() {
        return platformDecides;
    }

    boolean officersDecide() {
        return officersDecide;
    }

    Set<Remark> remarks() {
        return remarks;
    }

    /** Whether a threshold is a fixed weight, whose decimals only a token's rules would state. */
    private boolean hasFixedAmount() {
        JsonNode rules = vote.rules().toJson();
        return !rules.has("token")
                && (!rules.at("/defaultOption/quorum/roots").isMissingNode()
                        || Stream.of(
                                        "/quorum",
                                        "/minimumApproval",
                                        "/defaultOption/quorum",
                                        "/delegation/cap",
                                        "/ending/superQuorum")
                                .map(rules::at)
                                .filter(rule -> !Margin.countsHeads(rule))
                                .anyMatch(rule -> !rule.path("amount").asText("0").equals("0")));
    }

    private String counted(Share share, long ballots) {
        return share.isNone()
                ? "Nothing."
                : "Weight %s, ballots: %d.".formatted(amount(share.weight()), ballots);
    }

    private String members(Share share) {
        return share.isNone()
                ? "Nothing."
                : "Weight %s, members: %d.".formatted(amount(share.weight()), share.members());
    }

    private String compared(String text, Share share) {
        if (share.isNone()) {
            return text;
        }
        return text
                + (margin.isReachedBy(share)
                        ? " That can decide the outcome."
                        : " That is less than the margin.");
    }
}
