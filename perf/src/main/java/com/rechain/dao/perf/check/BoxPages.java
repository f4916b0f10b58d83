package com.rechain.dao.perf.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.perf.platform.Sql;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.Choice;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.system.VotingSystem;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the ballot boxes in pages, so that the votes of a page can be queried together. */
final class BoxPages {
    private static final int PAGE = 200;
    private static final String SELECT =
            """
            SELECT proposal_id, space_id, choices, rules, rules_hash, starts_at, ends_at, COALESCE(scheduled_ends_at, ends_at),
                state, outcome, delegated
            FROM box WHERE proposal_id > ? ORDER BY proposal_id LIMIT %d\
            """
                    .formatted(PAGE);

    private final Sql voting;
    private final Map<String, Rules> parsed = new HashMap<>();

    BoxPages(Sql voting) {
        this.voting = voting;
    }

    /** A stored ballot box. */
    record Box(
            UUID id,
            UUID spaceId,
            List<String> choices,
            Rules rules,
            String rulesHash,
            Instant startsAt,
            Instant endsAt,
            Instant scheduledEnd,
            String state,
            @Nullable String outcome,
            boolean delegated) {
        VotingSystem system() {
            return VotingSystem.of(rules.system());
        }

        Choice choice(String stored) {
            JsonNode json = StrictJson.parse(stored).orElseThrow();
            return switch (system().check(json, choices.size(), rules)) {
                case BallotCheck.Valid(Choice valid) -> valid;
                case BallotCheck.Invalid(var fault) ->
                        throw new IllegalStateException("a stored choice is not valid: " + fault);
            };
        }
    }

    void forEachPage(Consumer<Map<UUID, Box>> consumer) {
        List<Box> page = voting.list(SELECT, this::box, new UUID(0, 0));
        while (!page.isEmpty()) {
            consumer.accept(page.stream().collect(Collectors.toMap(Box::id, box -> box)));
            page = voting.list(SELECT, this::box, page.getLast().id());
        }
    }

    private Box box(ResultSet row) throws SQLException {
        String rules = row.getString(4);
        List<String> choices = new ArrayList<>();
        StrictJson.parse(row.getString(3))
                .orElseThrow()
                .forEach(text -> choices.add(text.asText()));
        return new Box(
                Columns.id(row, 1),
                Columns.id(row, 2),
                choices,
                parsed.computeIfAbsent(rules, text -> Rules.parse(text).orElseThrow()),
                row.getString(5),
                Objects.requireNonNull(Columns.time(row, 6)),
                Objects.requireNonNull(Columns.time(row, 7)),
                Objects.requireNonNull(Columns.time(row, 8)),
                row.getString(9),
                row.getString(10),
                row.getBoolean(11));
    }
}
