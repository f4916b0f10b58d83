package com.rechain.dao.proposal.meeting.conduct;

import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.proposal.StrictUuid;
import com.rechain.dao.proposal.meeting.MeetingChange;
import com.rechain.dao.proposal.meeting.Refusals;
import java.util.Map;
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
                @Nullable Map<String, String> declarations) {

    static final int MAX_NOTES = 20_000;
    private static final int MAX_ITEM_NOTE = 5_000;
    private static final int MAX_DECLARATION = 1_000;

    void applyTo(MeetingChange change) {
        if (notes != null) {
            change.setNotes(text("notes", notes, MAX_NOTES));
        }
        if (items != null) {
            items.forEach((id, note) ->
                    change.replace(
                            find("items", id, change.meeting()::item)
                                    .withNote(text("items." + id, note, MAX_ITEM_NOTE))));
        }
        if (declarations != null) {
            declarations.forEach((id, said) ->
                    change.replace(
                            find("declarations", id, change.meeting()::vote)
                                    .withDeclaration(
                                            text("declarations." + id, said, MAX_DECLARATION))));
        }
    }

    private static <T> T find(String field, String id, Function<UUID, Optional<T>> byId) {
        return StrictUuid.parse(id)
                .flatMap(byId)
                .orElseThrow(() ->
                        Refusals.invalid(
                                field, "agenda", "It names an id that the meeting does not have."));
    }

    private static String text(String field, @Nullable String given, int max) {
        String text = given == null ? "" : WrittenText.clean(given);
        Refusals.requireValid(TextRule.lines(0, max).check(field, text).stream().toList());
        return text;
    }
}
