package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.DecimalMark;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.column.ColumnChoice;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The query parameters of all routes that accept an uploaded list of people. */
public class ListQuery {
    /** The accepted media types. Any of them will do: the format is detected from the content. */
    public static final String TYPES =
            "text/*,application/octet-stream,application/vnd.ms-excel,"
                    + "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet,"
                    + "application/vnd.oasis.opendocument.spreadsheet";

    /** The shared end of the OpenAPI descriptions of these routes. */
    public static final String FORMATS =
            " The body is CSV with any usual separator and encoding, XLSX, ODS, vCard, or addresses as"
                    + " mail programs list them. Headers and content tell what the columns hold."
                    + " Titles, totals and hidden rows are left out. See docs/lists.md.";

    @QueryParam("sheet")
    @Parameter(description = "The name of the sheet to read")
    @Nullable String sheet;

    @QueryParam("encoding")
    @Parameter(description = "The encoding of a text that is not Unicode", example = "windows-1256")
    @Nullable String encoding;

    @QueryParam("column")
    @Parameter(
            description =
                    "The number of a column and its ColumnMeaning, such as 3:WEIGHT. 0:WEIGHT says that"
                            + " no column has weights. Can be repeated; a later one replaces an earlier one.")
    @Nullable List<String> column;

    @QueryParam("decimalMark")
    @Parameter(
            description = "Whether 1.250 is one and a quarter (POINT) or 1250 (COMMA)",
            schema = @Schema(implementation = DecimalMark.class))
    @Nullable String decimalMark;

    @QueryParam("confirmRoles")
    @Parameter(
            description = "Confirms the roles above member in a list of invitations",
            schema = @Schema(type = SchemaType.BOOLEAN))
    @Nullable String confirmRoles;

    @QueryParam("skipInvalid")
    @Parameter(
            description = "Uses the valid rows although others are not valid",
            schema = @Schema(type = SchemaType.BOOLEAN))
    @Nullable String skipInvalid;

    @QueryParam("guess")
    @Parameter(
            description = "Takes the suggested answer to each question that has no other",
            schema = @Schema(type = SchemaType.BOOLEAN))
    @Nullable String guess;

    @QueryParam("addressless")
    @Parameter(
            description =
                    "In a list of invitations: a row with a name, and with no address or that of another row, becomes a member at once",
            schema = @Schema(type = SchemaType.BOOLEAN))
    @Nullable String addressless;

    @QueryParam("update")
    @Parameter(
            description =
                    "In a list of invitations: members and invitees get the weight, member number and postal address of their row",
            schema = @Schema(type = SchemaType.BOOLEAN))
    @Nullable String update;

    @QueryParam("group")
    @Parameter(
            description =
                    "A group of rows that a question names, with USE or SKIP, such as struck:SKIP."
                            + " Can be repeated; a later one replaces an earlier one.")
    @Nullable List<String> group;

    @QueryParam("repeated")
    @Parameter(
            description =
                    "For a person in several rows: add the weights, use the first row, refuse the others, or take them as different people",
            schema = @Schema(implementation = RepeatedPeople.Handling.class))
    @Nullable String repeated;

    @QueryParam("rounded")
    @Parameter(
            description = "Rounds weights as the sheet shows them, or else to four decimals",
            schema = @Schema(type = SchemaType.BOOLEAN))
    @Nullable String rounded;

    /** Reads the list as if {@code addressless} were sent. */
    public void allowNames() {
        addressless = "true";
    }

    /**
     * Parses the query parameters.
     *
     * @param type the Content-Type, whose charset is used if there is no {@code encoding}
     * @throws ProblemException {@code malformed-request} for a value that is not valid
     */
    public ListOptions options(@Nullable MediaType type, @Nullable List<ListCell> corrections) {
        String declared =
                type == null ? null : type.getParameters().get(MediaType.CHARSET_PARAMETER);
        String named = encoding == null ? declared : encoding;
        return new ListOptions(
                sheet,
                charset(encoding == null ? "Content-Type" : "encoding", named),
                all(column).stream().map(ListQuery::choice).toList(),
                oneOf("decimalMark", decimalMark, DecimalMark.values()),
                isTrue("confirmRoles", confirmRoles),
                isTrue("skipInvalid", skipInvalid),
                isTrue("guess", guess),
                isTrue("addressless", addressless),
                isTrue("update", update),
                groups(),
                oneOf("repeated", repeated, RepeatedPeople.Handling.values()),
                oneOf("rounded", rounded, true, false),
                all(corrections));
    }

    private static <T> List<T> all(@Nullable List<T> some) {
        return some == null ? List.of() : some;
    }

    private Map<String, Boolean> groups() {
        Map<String, Boolean> used = new HashMap<>();
        for (String text : all(group)) {
            if (!text.matches("[a-z0-9-]+:(USE|SKIP)")) {
                String expected = "must be a group with USE or SKIP, such as struck:SKIP";
                throw refusal("group", "value", expected + Cells.butNotSuffix(text));
            }
            used.put(text.substring(0, text.indexOf(':')), text.endsWith(":USE"));
        }
        return used;
    }

    /** Decodes a file that was sent as Base64 in a JSON body. */
    public static byte[] decode(String file) {
        try {
            return Base64.getDecoder().decode(file);
        } catch (IllegalArgumentException _) {
            throw refusal("file", "form", "must be Base64");
        }
    }

    private static @Nullable Charset charset(String field, @Nullable String name) {
        try {
            return name == null ? null : Charset.forName(name);
        } catch (IllegalArgumentException _) {
            throw refusal(field, "charset", "must name a charset such as utf-8");
        }
    }

    private static ColumnChoice choice(String text) {
        String meanings = Arrays.toString(Meaning.values());
        String expected = "must be a number and one of " + meanings + ", such as 3:WEIGHT";
        return ColumnChoice.parse(text)
                .orElseThrow(() -> refusal("column", "value", expected + Cells.butNotSuffix(text)));
    }

    private static boolean isTrue(String field, @Nullable String text) {
        return Boolean.TRUE.equals(oneOf(field, text, true, false));
    }

    @SafeVarargs
    private static <T> @Nullable T oneOf(String field, @Nullable String text, T... values) {
        List<String> names = new ArrayList<>();
        for (T value : values) {
            if (text == null || value.toString().equalsIgnoreCase(text)) {
                return text == null ? null : value;
            }
            names.add(value.toString());
        }
        throw refusal(
                field, "value", "must be " + String.join(" or ", names) + Cells.butNotSuffix(text));
    }

    static ProblemException refusal(String field, String rule, String message) {
        return new ProblemException(
                PlatformProblem.MALFORMED_REQUEST
                        .with("%s %s.".formatted(field, message))
                        .because(field, rule, message));
    }
}
