package com.rechain.dao.voting.box.electorate.freeze;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.tally.record.VoteRecord;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import java.time.Instant;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The payload of electorate.ready.v1: a vote's voters and weights as of {@code at} are frozen. */
record ElectorateReady(
        UUID proposalId,
        UUID spaceId,
        Instant at,
        long voters,
        String totalWeight,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int weightDecimals,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String weightUnit,
        String merkleRoot,
        Instant readyAt) {
    static final String TYPE = "electorate.ready.v1";

    static ElectorateReady of(
            FreezeLease lease, ElectorateTotals totals, WeightScale scale, Instant now) {
        return new ElectorateReady(
                lease.proposalId(),
                lease.spaceId(),
                lease.weightsAsOf(),
                totals.voters(),
                totals.totalWeight().toString(),
                scale.decimals(),
                scale.unit(),
                HexFormat.of().formatHex(totals.merkleRoot()),
                now);
    }

    /**
     * The record for the public log.
     *
     * @param invitees how many of the last leaves stand for invitees
     */
    VoteRecord logRecord(int invitees) {
        return new VoteRecord(VoteRecord.Kind.ELECTORATE, proposalId)
                .with("merkleRoot", merkleRoot)
                .with("invitees", invitees)
                .with("weightDecimals", weightDecimals)
                .with("weightUnit", weightUnit);
    }
}
