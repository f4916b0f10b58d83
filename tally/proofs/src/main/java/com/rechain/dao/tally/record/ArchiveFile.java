package com.rechain.dao.tally.record;

import java.util.UUID;

/**
 * The files in the archive of a vote or a meeting. {@code docs/formats/archive.md} describes them.
 */
public enum ArchiveFile {
    VOTE("vote.json"),
    RESULT("result.json"),
    KEYS("keys.txt"),
    CHECKPOINT("checkpoint.txt"),
    CONSISTENCY("consistency.txt"),
    ENTRIES("entries.txt"),
    INCLUSION("inclusion.txt"),
    RECORDS("records.jsonl"),
    ELECTORATE("electorate.jsonl"),
    FLOWS("flows.jsonl"),
    BALLOTS("ballots.jsonl"),
    /** Present only in archives of secret votes. */
    CREDENTIALS("credentials.txt"),
    /** Present only in archives of secret votes. */
    PUBLIC_DATA("election.bel"),
    /** Present only in archives of secret votes: the receipts of replaced ballots. */
    REPLACED("replaced.jsonl"),
    /** See {@link ArchivePage}. */
    PAGE("README.html"),
    /** Marks a meeting's archive. Only meetings have this file and the following ones. */
    MEETING("meeting.json"),
    JOURNAL("journal.jsonl"),
    NOTES("notes.json");

    /** The field {@code format} of {@link #VOTE}. */
    public static final int FORMAT = 1;

    /**
     * The format of a result that was never decrypted, which verifiers of format 1 would refuse.
     */
    public static final int SEALED_FORMAT = 2;

    /**
     * The format of a vote with an ineligible candidate or proxy, which older verifiers would
     * count.
     */
    public static final int INELIGIBLE_FORMAT = 3;

    /** The format of a meeting, of its votes, and of any vote that a chair can end. */
    public static final int MEETING_FORMAT = 4;

    /** The format of a vote of token holders, whose signatures older verifiers would not check. */
    public static final int TOKEN_FORMAT = 5;

    private final String path;

    ArchiveFile(String path) {
        this.path = path;
    }

    public String path() {
        return path;
    }

    /**
     * The path of a vote's archive within that of its meeting. It has no folder, so that a browser
     * can pick all unpacked files at once.
     */
    public static String ofVote(UUID proposalId) {
        return proposalId + ".zip";
    }
}
