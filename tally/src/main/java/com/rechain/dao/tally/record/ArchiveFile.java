package com.rechain.dao.tally.record;

/** The files in the archive of a vote. {@code docs/formats/archive.md} describes them. */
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
    /** Only of a secret vote, like the next. */
    CREDENTIALS("credentials.txt"),
    PUBLIC_DATA("election.bel");

    /** The field {@code format} of {@link #VOTE}. */
    public static final int FORMAT = 1;

    private final String path;

    ArchiveFile(String path) {
        this.path = path;
    }

    public String path() {
        return path;
    }
}
