package com.rechain.dao.proposal.proposal.content;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.text.WrittenText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The content of a proposal as its author sent it. Fields may be missing or wrong. {@code
 * ContentCheck} turns it into a {@link Wording}, or refuses it.
 *
 * @param rules the rules that the author chose; null for the defaults of the voting system
 * @param actions the actions to run if the proposal succeeds
 * @param timelock the delay of the actions, and the proposal that must be executed first
 * @param startsAt when voting starts; null to start when the proposal is published
 */
public record ProposalContent(
        @Nullable String title,
        @Nullable String body,
        @Nullable String system,
        @Nullable List<@Nullable String> choices,
        @Nullable JsonNode rules,
        @Nullable Instant startsAt,
        @Nullable Instant endsAt,
        @Nullable List<@Nullable String> labels,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable JsonNode actions,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable JsonNode timelock) {

    /** Content without actions. */
    public ProposalContent(
            @Nullable String title,
            @Nullable String body,
            @Nullable String system,
            @Nullable List<@Nullable String> choices,
            @Nullable JsonNode rules,
            @Nullable Instant startsAt,
            @Nullable Instant endsAt,
            @Nullable List<@Nullable String> labels) {
        this(title, body, system, choices, rules, startsAt, endsAt, labels, null, null);
    }

    /** This content as it is stored: cleaned texts, labels in lower case, times in microseconds. */
    public ProposalContent normalized() {
        return new ProposalContent(
                text(title),
                body == null ? "" : WrittenText.clean(body),
                system,
                choices == null ? null : choices.stream().map(ProposalContent::text).toList(),
                rules == null || rules.isNull() ? null : rules,
                micros(startsAt),
                micros(endsAt),
                labels == null ? List.of() : labels.stream().map(ProposalContent::label).toList(),
                actions,
                timelock);
    }

    /** Whether {@code other} has the same voting window. */
    public boolean hasScheduleOf(ProposalContent other) {
        return Objects.equals(startsAt, other.startsAt) && Objects.equals(endsAt, other.endsAt);
    }

    private static @Nullable String text(@Nullable String given) {
        return given == null ? null : WrittenText.cleanLine(given);
    }

    private static @Nullable String label(@Nullable String given) {
        String text = text(given);
        return text == null ? null : text.toLowerCase(Locale.ROOT);
    }

    private static @Nullable Instant micros(@Nullable Instant given) {
        return given == null ? null : given.truncatedTo(ChronoUnit.MICROS);
    }
}
