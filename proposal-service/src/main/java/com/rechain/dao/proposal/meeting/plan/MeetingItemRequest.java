package com.rechain.dao.proposal.meeting.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingRules;
import com.rechain.dao.platform.domain.meeting.MeetingText;
import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.proposal.meeting.MeetingLimits;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import com.rechain.dao.proposal.meeting.Motions;
import com.rechain.dao.proposal.proposal.content.Wording;
import com.rechain.dao.proposal.proposal.draft.ContentCheck;
import com.rechain.dao.proposal.proposal.schema.RulesSchema;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** An agenda item in a request. With only a title, it is a for/against vote with default rules. */
@Schema(requiredProperties = "title")
public record MeetingItemRequest(
        @Schema(minLength = 1, maxLength = 200) @Nullable String title,
        @Schema(nullable = true, maxLength = 50_000, description = "Markdown.")
                @Nullable String body,
        @Schema(
                        description =
                                "A heading is not voted on. Its system, choices and rules are ignored.")
                @Nullable Boolean heading,
        @Schema(
                        examples = "basic",
                        description = "The voting system, as in a proposal. By default, basic.")
                @Nullable String system,
        @Schema(maxItems = 500) @Nullable List<@Nullable String> choices,
        @Schema(
                        ref = RulesSchema.REFERENCE,
                        description =
                                "As in a proposal, but the meeting decides on visibility, ending, invitees, proxies and paper.")
                @Nullable JsonNode rules,
        @Schema(
                        nullable = true,
                        maxLength = 12,
                        description =
                                "Its number on the agenda, such as 2a. By default, its position.")
                @Nullable String number,
        @Schema(
                        maxItems = MeetingLimits.EXCLUDED_MEMBERS,
                        description = "The members who may not vote on it.")
                @Nullable List<@Nullable UUID> excluded,
        @Schema(
                        description =
                                "In a correction, the item that it replaces. It is ignored elsewhere.")
                @Nullable UUID id) {

    /** The members who may not vote on it, each once. */
    List<UUID> excludedMembers() {
        return excluded == null || Objects.requireNonNullElse(heading, false)
                ? List.of()
                : excluded.stream().filter(Objects::nonNull).distinct().toList();
    }

    /** Builds the item, or adds errors and returns empty. {@code path} prefixes their fields. */
    public Optional<MeetingItem> item(boolean inNotice, String path, List<FieldError> errors) {
        boolean isHeading = Objects.requireNonNullElse(heading, false);
        String label = number == null || number.isBlank() ? null : WrittenText.cleanLine(number);
        Optional<FieldError> numberError =
                Optional.ofNullable(label)
                        .flatMap(text -> TextRule.line(1, 12).check(path + "number", text));
        if (numberError.isPresent()) {
            errors.add(numberError.get());
            return Optional.empty();
        }
        MeetingRules voting =
                new MeetingRules(
                        isHeading || system == null ? SystemName.BASIC.code() : system,
                        isHeading || rules == null || rules.isNull()
                                ? JsonNodeFactory.instance.objectNode()
                                : rules,
                        null);
        return switch (Motions.check(title, body, isHeading ? null : choices, voting)) {
            case ContentCheck.Verdict.Invalid(List<FieldError> broken) -> {
                errors.addAll(MeetingRefusals.within(path, broken));
                yield Optional.empty();
            }
            case ContentCheck.Verdict.Valid(Wording wording) -> {
                MeetingText text =
                        Motions.text(
                                wording.title(),
                                wording.body(),
                                isHeading ? List.of() : wording.choices());
                yield Optional.of(
                        new MeetingItem(
                                Ids.next(),
                                text,
                                null,
                                isHeading ? null : voting,
                                inNotice,
                                "",
                                List.of(),
                                List.of(),
                                label,
                                excludedMembers(),
                                List.of()));
            }
        };
    }
}
