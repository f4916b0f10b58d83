package com.rechain.dao.tally.cli;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The content of a BLT, ABIF or PrefLib file besides its ballots. Options are numbered from 1.
 *
 * @param withdrawn the options that no ballot counts for
 * @param categories into how many categories ballots sort the options; 0 if they rank them
 * @param notes sentences about how the file was read
 * @param method the way of counting that the file names; empty if it names none
 */
record ElectionMetadata(
        List<String> labels,
        int seats,
        Set<Integer> withdrawn,
        int categories,
        List<String> notes,
        String method) {

    /**
     * The ballots of one line.
     *
     * @param amount their number or weight, as it is written
     * @param ranks the best first; a skipped rank is empty
     * @param ratings by option; empty unless every option of the ballot has one
     */
    record Ballot(String amount, List<List<Integer>> ranks, Map<Integer, BigDecimal> ratings) {}

    /** Receives each ballot as it is read, so that an error can name its line. */
    interface BallotSink {
        void accept(Ballot ballot) throws BadFileException;
    }
}
