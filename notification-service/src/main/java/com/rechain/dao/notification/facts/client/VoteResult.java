package com.rechain.dao.notification.facts.client;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a result document that mails show. Its numbers are decimal strings.
 *
 * @param system the voting system, such as {@code ranked-choice}
 * @param scores in the order of the options
 * @param winners the numbers of options, from 1; so is {@code tied}
 * @param sealed why the totals of a secret vote were never decrypted; otherwise null
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record VoteResult(
        String system,
        String outcome,
        Eligible eligible,
        Cast cast,
        List<Score> scores,
        List<Integer> winners,
        List<Integer> tied,
        @Nullable String sealed,
        @Nullable Approval approval,
        @Nullable Election election) {

    /**
     * The eligible voters and their weight.
     *
     * @param represented how many had a delegate vote for them; null unless the quorum counts them
     * @param proxyBallots the ballots of proxies who are not among the voters
     * @param withdrawn the numbers of the candidates who have withdrawn
     * @param present null unless it is a vote of a meeting
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Eligible(
            String voters,
            String weight,
            @Nullable String represented,
            @Nullable String proxyBallots,
            @Nullable List<Integer> withdrawn,
            @Nullable Present present) {}

    /** The voters who were present or represented. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Present(String voters) {}

    /** The majority check: {@code measured / whole} is compared with the required fraction. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Approval(
            String base, String measured, String whole, String numerator, String denominator) {}

    /** An election by approval, with the candidates of a second round if one follows. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Election(int seats, @Nullable List<Integer> secondRound) {}

    /** Seats that stay empty for one reason. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record EmptySeats(String reason, int seats) {}

    /** A rule that prevented the listed options from winning. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Ground(String rule, List<Integer> options) {}

    /** The number and weight of the cast ballots. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Cast(String ballots, String weight) {}

    /** The score of an option. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Score(int choice, String label, String score) {}
}
