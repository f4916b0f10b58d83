package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A cell of an uploaded list: an invalid one in a preview, or its correction in a request. */
@Schema(name = "ListCell")
public record ListCell(
        @Schema(description = "As the preview gives it. It is not the number of the line.") int row,
        @Schema(description = "From 1") int column,
        @NotNull @Size(max = MAX_LENGTH) String text) {
    static final int MAX_LENGTH = 2_000;

    /** The rows with these corrections. A corrected row loses its cells beyond {@code width}. */
    static List<Row> apply(List<ListCell> corrections, List<Row> rows, int width) {
        Map<Integer, Row> byIndex = new LinkedHashMap<>();
        rows.forEach(row -> byIndex.put(row.index(), row));
        for (ListCell cell : corrections) {
            Row row = byIndex.get(cell.row);
            if (row == null || cell.column < 1 || cell.column > width) {
                String message = "must name cells of the list, not column %d of row %d";
                throw ListQuery.refusal(
                        "corrections", "value", message.formatted(cell.column, cell.row));
            }
            Row cut = row.select(IntStream.range(0, width).boxed().toList());
            byIndex.put(cell.row, cut.with(cell.column - 1, Cells.trim(cell.text)));
        }
        return List.copyOf(byIndex.values());
    }
}
