package com.rechain.dao.tally.verify.check;

import com.rechain.dao.tally.record.VoteRecord;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that each withdrawal in the log is of a candidate, and came before the end of the vote.
 */
final class WithdrawalCheck {

    private WithdrawalCheck() {}

    /** Returns the candidates who have withdrawn. */
    static List<Integer> run(ShownVote vote, RecordCheck records, Findings findings) {
        List<String> names = vote.frame().choices();
        Set<String> standing =
                vote.rules().candidates(names.size()).stream()
                        .map(String::valueOf)
                        .collect(Collectors.toCollection(HashSet::new));
        List<Integer> withdrawn = new ArrayList<>();
        for (RecordCheck.Logged record : records.all(VoteRecord.Kind.CANDIDATE_WITHDRAWN)) {
            String choice = record.fields().path("choice").asText();
            String at = record.fields().path("at").asText();
            if (findings.require(
                            standing.remove(choice),
                            "The log has a withdrawal of option %s, which is no candidate, or has withdrawn before.",
                            choice)
                    && findings.require(
                            records.isBeforeCount(record.number())
                                    && isBefore(at, vote.frame().endsAt()),
                            "Candidate %s was withdrawn after the vote had ended.",
                            choice)) {
                withdrawn.add(Integer.valueOf(choice));
                findings.note(
                        "%s has withdrawn, as entered at %s by %s.",
                        names.get(withdrawn.getLast() - 1),
                        at,
                        record.fields().path("by").asText("the platform, after an earlier vote"));
            }
        }
        return withdrawn;
    }

    private static boolean isBefore(String time, Instant end) {
        try {
            return Instant.parse(time).isBefore(end);
        } catch (DateTimeException _) {
            return false;
        }
    }
}
