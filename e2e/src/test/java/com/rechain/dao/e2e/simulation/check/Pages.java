package com.rechain.dao.e2e.simulation.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.simulation.act.Club;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One look at the platform. Each page is read once. */
final class Pages {
    final Club club;
    private final Map<String, Reply> read = new HashMap<>();

    Pages(Club club) {
        this.club = club;
    }

    /** As the owner sees it. */
    JsonNode get(String path) {
        return get(Name.OLGA, path);
    }

    JsonNode get(Name reader, String path) {
        Reply reply = reply(reader, path);
        Rule.AGREEMENT.require(
                reply.succeeded(),
                "a page is missing",
                reader + " " + reply.request() + " " + reply.body());
        return reply.json();
    }

    Reply reply(Name reader, String path) {
        return read.computeIfAbsent(
                reader + path, _ -> club.account(reader).orElseThrow().api().get(path));
    }

    String name(JsonNode id) {
        return club.nameOf(id.asText());
    }

    /** The names for an array of ids. */
    Set<String> names(JsonNode ids) {
        return lines(ids, this::name);
    }

    /** Pages and model are compared as sets of short lines, which a failure can show. */
    static Set<String> lines(JsonNode array, Function<JsonNode, String> line) {
        return lines(array.valueStream().map(line));
    }

    static Set<String> lines(Stream<?> some) {
        return some.map(Object::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Lines such as "ANA=BO". */
    static Set<String> lines(Map<Name, ?> byName) {
        return lines(byName.entrySet().stream());
    }

    /** The values of these fields, separated by spaces. */
    static String fields(JsonNode page, String... pointers) {
        return Arrays.stream(pointers)
                .map(pointer -> page.at("/" + pointer).asText())
                .collect(Collectors.joining(" "));
    }

    static String values(Object... values) {
        return Arrays.stream(values).map(Object::toString).collect(Collectors.joining(" "));
    }
}
