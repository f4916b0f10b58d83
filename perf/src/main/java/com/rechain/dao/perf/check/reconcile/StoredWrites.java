package com.rechain.dao.perf.check.reconcile;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Reads the accounts, proposals, ballots and files that a load test has stored. */
public interface StoredWrites {
    /** A row that one write has created. */
    interface Stored {
        String id();

        /** The text that identifies the write in a load tool's request log. */
        String content();

        default boolean readable() {
            return true;
        }
    }

    /** An account; its content is the handle. */
    record Account(String id, String content) implements Stored {}

    /** A proposal; its content is the title. */
    record Proposal(String id, String content, boolean published) implements Stored {}

    /** A voter's current ballot and its number of revisions. */
    record Ballot(
            String proposal,
            String voter,
            int revision,
            int revisions,
            String choice,
            String weight) {
        String pair() {
            return proposal + "/" + voter;
        }
    }

    /**
     * One revision of a voter's ballot.
     *
     * @param logged how many times it appears in the public log
     */
    record Revision(
            String voter, int revision, String choice, String reason, String receipt, int logged) {}

    /** A counter of a proposal's running tally, summed over its shards. */
    record Counter(String choice, long ballots, String weight) {}

    /**
     * An uploaded file.
     *
     * @param readable whether it is available and its content is not marked for deletion
     */
    record File(String id, String name, long bytes, boolean readable) implements Stored {
        @Override
        public String content() {
            return name + "/" + bytes;
        }
    }

    /** The accounts whose handles begin with {@code prefix}. */
    List<Account> accounts(String prefix);

    /** The proposals whose titles begin with {@code prefix}. */
    List<Proposal> proposals(String prefix);

    List<Ballot> ballots(Collection<String> proposals);

    /** Every ballot that was ever cast on a proposal. */
    List<Revision> revisions(String proposal);

    /** The running tally of a proposal, by choice. */
    Map<String, Counter> counters(String proposal);

    Numbers numbers(String space);

    List<File> files(String space);

    /** How many bytes the files of a space take up, as media-service has counted them. */
    long usedBytes(String space);

    /** The last assigned number, the highest number in use, and the number of proposals. */
    record Numbers(long last, long highest, long proposals) {}
}
