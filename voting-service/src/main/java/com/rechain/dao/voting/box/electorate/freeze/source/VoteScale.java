package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.domain.weight.WeightScale;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The decimals and unit of one vote. Converts weights from user-service to these decimals, which
 * differ only if the space changed them while the vote was being published or frozen.
 *
 * @param isOneVoteEach whether every weight becomes one whole vote
 */
record VoteScale(WeightScale scale, boolean isOneVoteEach) {
    private static final BigInteger MAX_WEIGHT =
            BigInteger.TEN.pow(WeightScale.MAX_DIGITS).subtract(BigInteger.ONE);

    /**
     * The scale of a vote.
     *
     * @param fixed the decimals of the amounts in the proposal; null if it names none
     * @param page any page of the electorate
     */
    static VoteScale of(@Nullable Integer fixed, ElectorateApi.ElectoratePage page) {
        int decimals = fixed == null ? Objects.requireNonNullElse(page.weightDecimals(), 0) : fixed;
        return new VoteScale(new WeightScale(decimals, page.weightUnit()), false);
    }

    /** The scale for one member, one vote. It has the decimals of the proposal's amounts, or 0. */
    static VoteScale ofOneVoteEach(@Nullable Integer fixed) {
        return new VoteScale(new WeightScale(Objects.requireNonNullElse(fixed, 0), null), true);
    }

    ElectorateApi.ElectoratePage convert(ElectorateApi.ElectoratePage page) {
        if (!isOneVoteEach
                && Objects.requireNonNullElse(page.weightDecimals(), 0) == scale.decimals()) {
            return page;
        }
        List<ElectorateApi.Entry> entries =
                page.entries().stream()
                        .map(entry ->
                                new ElectorateApi.Entry(
                                        entry.userId(),
                                        weight(entry.weight(), page.weightDecimals())))
                        .toList();
        return new ElectorateApi.ElectoratePage(
                page.at(),
                entries,
                page.next(),
                scale.decimals(),
                scale.unit(),
                page.hasDelegations());
    }

    ElectorateApi.Invitee convert(ElectorateApi.Invitee invitee) {
        return new ElectorateApi.Invitee(
                invitee.invitationIds(),
                weight(invitee.weight(), invitee.weightDecimals()),
                scale.decimals());
    }

    /** Rounds a weight to the vote's decimals, clamped between one unit and the maximum. */
    private String weight(String weight, @Nullable Integer decimals) {
        if (isOneVoteEach) {
            return BigInteger.TEN.pow(scale.decimals()).toString();
        }
        return new BigDecimal(new BigInteger(weight), decimals == null ? 0 : decimals)
                .setScale(scale.decimals(), RoundingMode.HALF_UP)
                .unscaledValue()
                .max(BigInteger.ONE)
                .min(MAX_WEIGHT)
                .toString();
    }
}
