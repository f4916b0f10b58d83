package com.rechain.dao.e2e.budget;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests by their names in {@code budgets/meetings.txt}, and finds their statements
 * afterwards. A name is a route of the contracts, and may go on after a comma.
 */
final class MeetingRequests {
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    /** The transactions of consumers, relays and the sequencer. */
    static final Pattern BACKGROUND =
            Pattern.compile("\\binbox\\b|FROM (outbox|log_queue)|INTO log_entry");

    /** Links and codes are looked up by their secrets. */
    private static final Pattern LINK = Pattern.compile("\\b(mail|meeting|auditor)_link\\b");

    private final WorkCounter counter;
    private final SoftAssertions checks;
    private final Map<String, String> parameters = new HashMap<>();
    private final Set<UUID> ids = new HashSet<>();
    private final List<Sent> sent = new ArrayList<>();

    private record Sent(String name, double from, double to) {}

    MeetingRequests(WorkCounter counter, SoftAssertions checks) {
        this.counter = counter;
        this.checks = checks;
    }

    /** Sets a parameter of the paths. Only statements that name such an id are counted. */
    void use(String parameter, String id) {
        parameters.put(parameter, id);
        ids.add(UUID.fromString(id));
    }

    String path(String template) {
        String named =
                template.replace("meetings/{id}", "meetings/{meetingId}")
                        .replace("{id}", "{proposalId}");
        return "/api/v1"
                + PARAMETER.matcher(named).replaceAll(found -> parameters.get(found.group(1)));
    }

    /** A refusal fails the test at its end, so that the other requests are still counted. */
    JsonNode send(ApiClient caller, String name, @Nullable Object body) {
        String[] words = name.split("[ ,]", 3);
        ApiClient once = caller.with("Idempotency-Key", UUID.randomUUID().toString());
        Reply reply = record(name, () -> once.send(words[0], path(words[1]), body));
        checks.assertThatCode(reply::orFail).doesNotThrowAnyException();
        return reply.header("Content-Type").contains("json")
                ? reply.json()
                : MissingNode.getInstance();
    }

    /** Reads often enough to meet an instance that has filled its caches. */
    void read(ApiClient caller, String template) {
        for (int i = 0; i < 4; i++) {
            send(caller, "GET " + template, null);
        }
    }

    <T> T record(String name, Supplier<T> request) {
        double from = counter.now();
        T response = request.get();
        sent.add(new Sent(name, from, counter.now()));
        return response;
    }

    /** For each name, the least work of its requests. */
    Map<String, Work> split(Work all) {
        Work ours =
                all.without(statement -> BACKGROUND.matcher(statement.text()).find())
                        .only(statement ->
                                LINK.matcher(statement.text()).find()
                                        || ids.stream().anyMatch(statement::names));
        BinaryOperator<Work> least =
                BinaryOperator.minBy(Comparator.comparing(work -> work.statements().size()));
        Map<String, Work> byName = new LinkedHashMap<>();
        sent.forEach(request -> byName.merge(request.name(), during(request, ours), least));
        return byName;
    }

    private static Work during(Sent request, Work all) {
        Set<String> seen = new HashSet<>();
        List<List<Statement>> units =
                all.units().stream()
                        .filter(unit -> unit.getFirst().at() >= request.from())
                        .filter(unit -> unit.getLast().at() <= request.to())
                        .filter(unit -> unit.getFirst().account().matches(accounts(request.name())))
                        .filter(unit -> unit.size() > 1 || seen.add(identity(unit.getFirst())))
                        .toList();
        return new Work(units, List.of(), 0, 0);
    }

    /**
     * Consumers repeat the reads of a request, and an opening polls while one of them has its
     * lease.
     */
    private static String identity(Statement statement) {
        return statement.begins("UPDATE ELECTORATE SET LEASE_OWNER")
                ? statement.shape()
                : statement.text();
    }

    private static String accounts(String name) {
        if (name.contains("/floor") || name.contains(" /proposals/")) {
            return "(voting|proposals).*";
        }
        if (name.endsWith("/notice-delivery")) {
            return "notifications.*";
        }
        if (name.contains(" /auditor-link/")) {
            return "voting.*";
        }
        return name.contains(" /meetings") ? "proposals.*" : "users.*";
    }
}
