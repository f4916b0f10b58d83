package com.rechain.dao.user.spaces.imports.list;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A row of an uploaded member list that is not imported, and why. */
@Schema(name = "LeftOutRow")
public record LeftOut(
        @Schema(
                        examples = "17",
                        description = "Its line, its row in a sheet, or its place among contacts")
                int number,
        @Schema(description = "The beginning of its cells") String text,
        @Schema(examples = "total", description = "The stable name of the reason") String rule,
        String message,
        @Schema(
                        description =
                                "Whether it has a mistake. Such a row stops the list, except with skipInvalid.")
                boolean invalid,
        @Schema(description = "For a person whom a single invitation can still invite")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                ListPreview.@Nullable RowView row,
        @Schema(description = "The cell with the mistake, to send back among corrections")
                @JsonInclude(JsonInclude.Include.NON_NULL)
                @Nullable ListCell cell) {

    static LeftOut of(Row row, String rule, String message, boolean invalid) {
        return new LeftOut(row.number(), row.summary(), rule, message, invalid, null, null);
    }

    /** A skipped row without its cells, because the response is stored for idempotent retries. */
    @Schema(name = "LeftOutReason")
    public record Reason(int number, @Schema(examples = "total") String rule) {}
}
