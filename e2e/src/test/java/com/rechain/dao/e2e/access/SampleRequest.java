package com.rechain.dao.e2e.access;

import com.rechain.dao.devstack.client.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A request that tries a route, from {@code requests.txt}. That file explains the form.
 *
 * @param area the heading of its table
 * @param uri path and query, with the names of {@link Target}s in braces
 * @param body empty if it has none
 */
record SampleRequest(String area, String method, String uri, String body, List<String> remarks) {
    private static final String FILE = "/access/requests.txt";
    private static final String HEADING = "== ";

    /** What people keep when they leave a space, and can only create as members. */
    private static final List<String> WORK =
            List.of("{draft}", "{scheduled}", "{comment}", "{file}");

    /** All requests, by the row that each of them tries. */
    static Map<String, SampleRequest> byRow() {
        return read().stream().collect(Collectors.toMap(SampleRequest::row, request -> request));
    }

    /** All requests, in the order of the file. */
    static List<SampleRequest> read() {
        List<SampleRequest> requests = new ArrayList<>();
        String area = "";
        for (String line : lines()) {
            if (line.startsWith(HEADING)) {
                area = line.substring(HEADING.length()).strip();
            } else if (!line.isBlank() && !line.startsWith("#")) {
                requests.add(of(area, line));
            }
        }
        return requests;
    }

    private static SampleRequest of(String area, String line) {
        String[] parts = line.split(" \\|", -1);
        String[] target = parts[0].strip().split(" ", 2);
        return new SampleRequest(
                area,
                target[0],
                target[1],
                parts.length > 1 ? parts[1].strip().replace("\\n", "\n") : "",
                parts.length > 2
                        ? Arrays.stream(parts[2].split(",", -1)).map(String::strip).toList()
                        : List.of());
    }

    private static List<String> lines() {
        try (InputStream file =
                Objects.requireNonNull(SampleRequest.class.getResourceAsStream(FILE))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The table's row that a request tries: its heading and its route without names. */
    static String row(String area, String route) {
        return area + ": " + route.replaceAll("\\?.*", "").replaceAll("\\{[^}]*}", "{}");
    }

    String row() {
        return row(area, method + " " + uri);
    }

    /** The same request about the vote of the meeting, where it is about a single vote. */
    SampleRequest inTheMeeting() {
        return new SampleRequest(
                area, method, uri.replace("{open}", "{meeting-vote}"), body, remarks);
    }

    /** Whether it may change something, so that its targets cannot be used again. */
    boolean isChange() {
        return !method.equals("GET");
    }

    /** Whether the caller loses their role or session by it. */
    boolean needsNewPerson() {
        return remarks.contains("new person");
    }

    /** Whether it is sent with the cookies of a session. */
    boolean needsCookies() {
        return remarks.contains("cookies");
    }

    /** Whether it is about something that former members have written, and may not change now. */
    boolean isAboutWorkOf(Role role, AccessTable.Row row) {
        return role.isFormerMember()
                && row.distinguishesOwners()
                && WORK.stream().anyMatch(uri::contains);
    }

    /** Whether the caller was allowed to send it. */
    boolean isAllowedBy(Reply reply) {
        return reply.status() < 400 || remarks.contains(reply.status() + " " + reply.text("code"));
    }

    /** All text in which targets are named. */
    Stream<String> texts() {
        return Stream.of(uri, body);
    }
}
