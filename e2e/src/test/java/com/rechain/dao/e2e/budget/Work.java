package com.rechain.dao.e2e.budget;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What all services did in some time.
 *
 * @param units the statements by transaction; one outside a transaction stands alone
 * @param threads how many requests for cached answers had to leave the event loop
 */
record Work(List<List<Statement>> units, List<String> redis, long calls, long threads) {
    /** Groups the statements of one or more servers, each server's in their order. */
    static List<List<Statement>> units(List<Statement> statements) {
        List<List<Statement>> units = new ArrayList<>();
        Map<List<Object>, List<Statement>> open = new HashMap<>();
        for (Statement statement : statements) {
            List<Object> connection = List.of(statement.onPrimary(), statement.connection());
            List<Statement> unit = open.get(connection);
            if (unit == null) {
                unit = new ArrayList<>();
                units.add(unit);
            }
            unit.add(statement);
            if (statement.begins("START TRANSACTION") || statement.begins("SET AUTOCOMMIT=0")) {
                open.put(connection, unit);
            } else if (statement.begins("COMMIT") || statement.begins("ROLLBACK")) {
                open.remove(connection);
            }
        }
        return units;
    }

    /**
     * The work with only those transactions and single statements in which one is {@code wanted}.
     */
    Work only(Predicate<Statement> wanted) {
        return new Work(
                units.stream().filter(unit -> unit.stream().anyMatch(wanted)).toList(),
                redis,
                calls,
                threads);
    }

    Work without(Predicate<Statement> unwanted) {
        return new Work(
                units.stream().filter(unit -> unit.stream().noneMatch(unwanted)).toList(),
                redis,
                calls,
                threads);
    }

    /** The work that names one of these ids. */
    Work about(Collection<UUID> ids) {
        return new Work(
                only(statement -> ids.stream().anyMatch(statement::names)).units(),
                redis.stream()
                        .filter(command ->
                                ids.stream().anyMatch(id -> command.contains(id.toString())))
                        .toList(),
                calls,
                threads);
    }

    List<Statement> statements() {
        return units.stream().flatMap(List::stream).toList();
    }

    long onPrimary() {
        return statements().stream().filter(Statement::onPrimary).count();
    }

    long trips() {
        return statements().stream()
                .map(statement -> List.of(statement.onPrimary(), statement.trip()))
                .distinct()
                .count();
    }

    long commits() {
        return statements().stream().filter(statement -> statement.begins("COMMIT")).count();
    }

    String figures() {
        return "%d statements (%d on a primary) in %d round trips, %d commits, %d writes outside transactions, %d Redis commands, %d calls"
                .formatted(
                        statements().size(),
                        onPrimary(),
                        trips(),
                        commits(),
                        units.stream().filter(unit -> unit.getFirst().isWrite()).count(),
                        redis.size(),
                        calls);
    }

    @Override
    public String toString() {
        return Stream.concat(
                        statements().stream(),
                        redis.stream().map(command -> command.replaceAll("\"[^\"]{130,}\"", "...")))
                .map("%.200s"::formatted)
                .collect(Collectors.joining("\n  ", figures() + "\n  ", ""));
    }
}
