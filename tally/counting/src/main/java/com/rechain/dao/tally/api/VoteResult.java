package com.rechain.dao.tally.api;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of a vote. Options are identified by their numbers, starting at 1. */
public interface VoteResult {
    Outcome outcome();

    DecidingRule decidedBy();

    /** The options that have won; in a basic vote that passes, option 1. */
    List<Integer> winners();

    /** The options that share the lead, or that are tied for the last seats. */
    List<Integer> tied();

    /** The candidates who advance to a second round; empty if there is none. */
    List<Integer> secondRound();

    /** The number of seats that an election has left empty, for each reason. */
    Map<EmptySeatReason, Integer> emptySeats();

    /** The score of each option, in the order of the options, with at most 18 decimals. */
    List<BigDecimal> scores();

    /** The number of ballots cast, including paper ballots. */
    long ballots();

    BigInteger castWeight();

    ThresholdCheck quorum();

    /** The check of the required majority; empty if the rules require none. */
    Optional<ThresholdCheck> approval();

    /** Canonical JSON (RFC 8785) with every number that led to the result, such as all rounds. */
    String toJson();
}
