package com.rechain.dao.tally.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The human-readable page of an archive: the question, the result, and how to check it. Verifiers
 * compare it byte for byte, so its template never changes; a new template needs a new file name.
 */
public final class ArchivePage {
    private static final Pattern SLOT = Pattern.compile("(?<=<!--\\[-->)(?=<!--]-->)");

    /** The scores of these systems are victories, which the page does not show. */
    private static final Set<String> BY_PAIRS = Set.of("schulze", "copeland");

    private ArchivePage() {}

    /**
     * @param result the certified document
     * @param decimals the decimals of the vote's weights
     */
    public static String of(String title, String body, JsonNode result, int decimals) {
        String outcome = result.path("outcome").asText() + (result.has("sealed") ? " sealed" : "");
        Iterator<String> values =
                List.of(
                                "<i class=\"" + escaped(outcome) + "\"></i>",
                                escaped(title),
                                escaped(
                                        result.path("endsAt")
                                                .asText()
                                                .replaceFirst("T(\\d\\d:\\d\\d).*", " $1")),
                                escaped(result.at("/cast/ballots").asText()),
                                escaped(result.at("/eligible/voters").asText()),
                                result.path("scores")
                                        .valueStream()
                                        .map(score -> row(result, score, decimals))
                                        .collect(Collectors.joining()),
                                escaped(body))
                        .iterator();
        return SLOT.matcher(template()).replaceAll(_ -> Matcher.quoteReplacement(values.next()));
    }

    /**
     * Renders a meeting's page: a link to each vote's file, with no text to translate.
     *
     * @param decided the title of each vote that has a result
     */
    public static String ofMeeting(String title, Map<UUID, String> decided) {
        return "<!doctype html><meta charset=\"utf-8\"><title>%1$s</title><h1 dir=\"auto\">%1$s</h1><ul>%2$s</ul>\n"
                .formatted(
                        escaped(title),
                        decided.entrySet().stream()
                                .map(vote ->
                                        "<li><a href=\"%1$s\">%1$s</a> <bdi>%2$s</bdi>"
                                                .formatted(
                                                        ArchiveFile.ofVote(vote.getKey()),
                                                        escaped(vote.getValue())))
                                .sorted()
                                .collect(Collectors.joining()));
    }

    private static String row(JsonNode result, JsonNode score, int decimals) {
        boolean hasWon =
                result.path("winners").valueStream().anyMatch(score.path("choice")::equals);
        String amount =
                result.has("sealed") || BY_PAIRS.contains(result.path("system").asText())
                        ? ""
                        : new BigDecimal(score.path("score").asText())
                                .movePointLeft(decimals)
                                .stripTrailingZeros()
                                .toPlainString();
        return "<tr><td>%s<td dir=\"auto\">%s<td>%s"
                .formatted(hasWon ? "✓" : "", escaped(score.path("label").asText()), amount);
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private static String template() {
        try (InputStream in =
                Objects.requireNonNull(
                        ArchivePage.class.getResourceAsStream("archive-page.html"))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the template of the archive's page", e);
        }
    }
}
