package com.rechain.dao.notification.mail.voteresult;

import com.rechain.dao.notification.facts.client.VoteResult;
import com.rechain.dao.notification.mail.phrase.Language;
import com.rechain.dao.notification.mail.phrase.Phrases;
import com.rechain.dao.platform.domain.weight.WeightScale;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Builds the turnout and majority sentences of a result mail. Units are never pluralized. */
record ResultFigures(VoteResult result, WeightScale weights, Phrases phrases, Language language) {
    private static final int MAX_SHARE_DECIMALS = 8;

    List<String> turnout() {
        VoteResult.Cast cast = result.cast();
        VoteResult.Eligible eligible = result.eligible();
        long inPerson =
                Long.parseLong(cast.ballots())
                        - Long.parseLong(Objects.requireNonNullElse(eligible.proxyBallots(), "0"));
        String represented = Objects.requireNonNullElse(eligible.represented(), "0");
        VoteResult.Present present = eligible.present();
        Map<String, String> values =
                Map.of(
                        "present",
                        present == null ? "" : number(present.voters(), WeightScale.PLAIN),
                        "ballots",
                        number(Long.toString(inPerson), WeightScale.PLAIN),
                        "voters",
                        number(eligible.voters(), WeightScale.PLAIN),
                        "count",
                        number(represented, WeightScale.PLAIN),
                        "votes",
                        number(cast.weight(), weights),
                        "all",
                        number(eligible.weight(), weights),
                        "unit",
                        Objects.requireNonNullElse(weights.unit(), ""));
        List<String> keys =
                new ArrayList<>(List.of(present == null ? "result.turnout" : "result.present"));
        if (present == null && !represented.equals("0")) {
            keys.add("result.represented");
        }
        if (!hasWeightOnePerPerson(cast.weight(), cast.ballots())
                || !hasWeightOnePerPerson(eligible.weight(), eligible.voters())) {
            keys.add(weights.unit() == null ? "result.turnout.weighted" : "result.turnout.unit");
        }
        return keys.stream().map(key -> phrases.text(language, key, values)).toList();
    }

    /** The share in favour of a motion, on the base that its rule uses. */
    Optional<String> majority() {
        return Optional.ofNullable(result.approval())
                .filter(rule ->
                        result.system().equals("basic")
                                && result.sealed() == null
                                && !rule.whole().equals("0"))
                .map(rule ->
                        phrases.text(
                                language,
                                "result.share." + rule.base(),
                                Map.of("share", language.percent(share(rule)))));
    }

    /** Uses enough decimals to distinguish the share from the threshold: 74.96 % is not 75 %. */
    private static BigDecimal share(VoteResult.Approval rule) {
        for (int decimals = 3; decimals <= MAX_SHARE_DECIMALS; decimals++) {
            BigDecimal share = divide(rule.measured(), rule.whole(), decimals);
            if (share.compareTo(divide(rule.numerator(), rule.denominator(), decimals)) != 0) {
                return share;
            }
        }
        return divide(rule.measured(), rule.whole(), 3);
    }

    private static BigDecimal divide(String part, String whole, int decimals) {
        return new BigDecimal(part).divide(new BigDecimal(whole), decimals, RoundingMode.HALF_UP);
    }

    String number(String value, WeightScale scale) {
        return language.number(scale.amount(new BigDecimal(value)), Math.max(2, scale.decimals()));
    }

    private boolean hasWeightOnePerPerson(String weight, String people) {
        return new BigInteger(weight).equals(new BigInteger(people).multiply(weights.one()));
    }
}
