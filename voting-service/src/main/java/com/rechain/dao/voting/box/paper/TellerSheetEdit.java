package com.rechain.dao.voting.box.paper;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * An edit of a sheet of paper ballots: the rows afterwards, and the old rows that it changed or
 * removed. Rows are stored only through an edit, so none is lost without a correction.
 */
public record TellerSheetEdit(List<Sheet.Line> lines, List<Sheet.Correction> corrections) {

    /** Compares the stored and the wanted rows. An unchanged row keeps its author. */
    public static TellerSheetEdit of(
            Sheet sheet, List<Sheet.Line> stored, List<Sheet.Line> wanted, UUID officer) {
        Map<UUID, Sheet.Line> replaced = new LinkedHashMap<>();
        stored.forEach(line -> replaced.put(line.voterId(), line));
        List<Sheet.Line> lines = new ArrayList<>();
        for (Sheet.Line line : wanted) {
            Sheet.Line old = replaced.get(line.voterId());
            UUID by = officer;
            if (old != null && Objects.equals(old.choice(), line.choice())) {
                replaced.remove(line.voterId());
                by = author(sheet, old);
            }
            lines.add(new Sheet.Line(line.voterId(), line.choice(), by));
        }
        return new TellerSheetEdit(
                lines,
                replaced.values().stream()
                        .map(old ->
                                new Sheet.Correction(
                                        old.voterId(), old.choice(), author(sheet, old), officer))
                        .toList());
    }

    public boolean corrects() {
        return !corrections.isEmpty();
    }

    private static UUID author(Sheet sheet, Sheet.Line stored) {
        return Objects.requireNonNullElse(stored.enteredBy(), sheet.enteredBy());
    }
}
