package com.rechain.dao.proposal.meeting.conduct;

import com.rechain.dao.platform.domain.meeting.MeetingItem;
import com.rechain.dao.platform.domain.meeting.MeetingVote;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.proposal.ProposalProblem;
import com.rechain.dao.proposal.StrictUuid;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.MeetingRefusals;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** Texts for the minutes. A missing text stays as it is, and an empty one is removed. */
public record MeetingNotesRequest(
        @Schema(maxLength = MAX_NOTES) @Nullable String notes,
        @Schema(description = "Notes by the ids of items, up to 5,000 characters each.")
                @Nullable Map<String, String> items,
        @Schema(
                        description =
                                "The chair's declarations by the ids of proposals, up to 1,000 characters each.")
                @Nullable Map<String, String> declarations,
        @Schema(
                        description =
                                "The texts as the caller has read them. If one of them has changed since, nothing is stored.")
                @Nullable ReadNotes replaces) {

    /** The texts as the caller last read them, to detect concurrent changes. */
    public record ReadNotes(
            @Nullable String notes,
            @Nullable Map<String, String> items,
            @Nullable Map<String, String> declarations) {}

    static final int MAX_NOTES = 20_000;
    private static final int MAX_ITEM_NOTE = 5_000;
    private static final int MAX_DECLARATION = 1_000;

    void applyTo(MeetingChange change) {
        ReadNotes read = Objects.requireNonNullElse(replaces, new ReadNotes(null, null, null));
        if (notes != null) {
            change.setNotes(
                    replacing("notes", change.meeting().notes(), read.notes(), notes, MAX_NOTES));
        }
        orEmpty(items)
                .forEach((id, note) -> {
                    MeetingItem item = find("items", id, change.meeting()::item);
                    String seen = orEmpty(read.items()).get(id);
                    change.replace(
                            item.withNote(
                                    replacing(
                                            "items." + id,
                                            item.note(),
                                            seen,
                                            note,
                                            MAX_ITEM_NOTE)));
                });
        orEmpty(declarations)
                .forEach((id, said) -> {
                    MeetingVote vote = find("declarations", id, change.meeting()::vote);
                    String seen = orEmpty(read.declarations()).get(id);
                    change.replace(
                            vote.withDeclaration(
                                    replacing(
                                            "declarations." + id,
                                            vote.declaration(),
                                            seen,
                                            said,
                                            MAX_DECLARATION)));
                });
    }

    private static Map<String, String> orEmpty(@Nullable Map<String, String> texts) {
        return texts == null ? Map.of() : texts;
    }

    /** Returns the new text, or refuses a concurrent change. A repeated request passes. */
    private static String replacing(
            String field, String stored, @Nullable String seen, @Nullable String given, int max) {
        String text = text(field, given, max);
        if (seen != null && !stored.equals(WrittenText.clean(seen)) && !stored.equals(text)) {
            MeetingRefusals.refuse(
                    ProposalProblem.TEXT_CHANGED
                            .with(
                                    "Another officer has changed this text. Nothing was stored. Read it again, and repeat your request.")
                            .because(field, "changed", "It has changed since you read it."));
        }
        return text;
    }

    private static <T> T find(String field, String id, Function<UUID, Optional<T>> byId) {
        return StrictUuid.parse(id)
                .flatMap(byId)
                .orElseThrow(() ->
                        MeetingRefusals.invalid(
                                field, "agenda", "It names an id that the meeting does not have."));
    }

    private static String text(String field, @Nullable String given, int max) {
        String text = given == null ? "" : WrittenText.clean(given);
        MeetingRefusals.requireValid(TextRule.lines(0, max).check(field, text).stream().toList());
        return text;
    }
}
