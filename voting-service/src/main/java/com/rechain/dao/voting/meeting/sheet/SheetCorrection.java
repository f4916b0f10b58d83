package com.rechain.dao.voting.meeting.sheet;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.rechain.dao.voting.box.paper.Sheet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A paper ballot as it was entered before an officer changed or removed it. */
@JsonInclude(JsonInclude.Include.ALWAYS)
public record SheetCorrection(
        UUID voterId,
        @JsonRawValue @Schema(ref = "Choice") @Nullable String choice,
        UUID enteredBy,
        UUID changedBy,
        @Schema(description = "Whether the voter has no row now") boolean removed) {

    /** The corrections to show. Omits rows that were restored, or changed by their own author. */
    static List<SheetCorrection> allOf(TellerSheetFacts facts) {
        Map<UUID, Sheet.Line> rows =
                facts.lines().stream().collect(Collectors.toMap(Sheet.Line::voterId, line -> line));
        return facts.corrections().stream()
                .filter(old -> isWorthShowing(old, rows.get(old.voterId())))
                .map(old ->
                        new SheetCorrection(
                                old.voterId(),
                                old.choice(),
                                old.enteredBy(),
                                old.changedBy(),
                                !rows.containsKey(old.voterId())))
                .toList();
    }

    private static boolean isWorthShowing(Sheet.Correction old, Sheet.@Nullable Line current) {
        return current == null
                || !(Objects.equals(old.choice(), current.choice())
                        || old.enteredBy().equals(current.enteredBy()));
    }
}
