package com.rechain.dao.e2e.released.backup;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a row of a table back through the API, and fails if it differs. */
record RowCheck(String table, BiConsumer<RestoredPlatform, Row> check) {
    private static final int MAX_REPORTED = 3;

    /** In the order in which they run. */
    static List<RowCheck> all() {
        return Stream.of(
                        AccountChecks.ALL,
                        SpaceChecks.ALL,
                        ProposalChecks.ALL,
                        SecretVoteChecks.ALL,
                        VoteChecks.ALL,
                        MeetingChecks.ALL,
                        TokenChecks.ALL,
                        LogChecks.ALL,
                        NotificationChecks.ALL,
                        FileChecks.ALL)
                .flatMap(List::stream)
                .toList();
    }

    /** Checks every row of the table. */
    void run(RestoredPlatform platform) {
        List<Row> rows = platform.backup().rows(table);
        List<String> failures = new ArrayList<>();
        for (Row row : rows) {
            try {
                check.accept(platform, row);
            } catch (AssertionError | IllegalStateException e) {
                failures.add(row + " " + String.valueOf(e.getMessage()).replaceAll("\\s+", " "));
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    "%s of %s: %d of %d rows differ: %s"
                            .formatted(
                                    table,
                                    platform.backup(),
                                    failures.size(),
                                    rows.size(),
                                    failures.stream()
                                            .limit(MAX_REPORTED)
                                            .collect(Collectors.joining("\n"))));
        }
    }
}
