package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.column.Column;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.group.RowGroup;
import com.rechain.dao.user.spaces.imports.list.upload.LineErrors;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A parsed upload of members: its people, its skipped rows and questions for the uploader. Callers
 * may skip more lines, such as those of people who are not members.
 */
public final class PeopleList {
    private static final int MAX_SHORT_CELL = 254;
    private static final int MAX_QUESTIONS = 100;

    private final ListPurpose purpose;
    private final ListOptions options;
    private final ListFile file;
    private final ColumnMeanings meanings;
    private final List<ColumnView> columns = new ArrayList<>();
    private final List<Question> questions = new ArrayList<>();
    private final Map<Integer, ListLine> lines = new LinkedHashMap<>();
    private final List<LeftOut> leftOut = new ArrayList<>();
    private final Set<ListLine> dropped = Collections.newSetFromMap(new IdentityHashMap<>());
    private int decimals;

    /** A column and how it is read. */
    @Schema(name = "ListColumn")
    public record ColumnView(
            @Schema(description = "From 1") int number,
            @Schema(description = "Empty if it has none") String header,
            Meaning meaning,
            @Schema(description = "Its first cell") String example,
            @Schema(description = "Its header with the cells above and below that belong to it")
                    String caption,
            @Schema(description = "Whether the sheet hides it") boolean hidden) {}

    PeopleList(
            ListPurpose purpose,
            ListOptions options,
            ListFile file,
            List<Column> columns,
            ColumnMeanings meanings) {
        this.purpose = purpose;
        this.options = options;
        this.file = file;
        this.meanings = meanings;
        for (Column column : columns) {
            String header = Cells.shorten(column.header());
            Meaning meaning = meanings.of(column.index());
            int number = column.index() + 1;
            this.columns.add(
                    new ColumnView(
                            number,
                            header,
                            meaning,
                            column.example(),
                            column.caption(),
                            column.isHidden()));
        }
    }

    void ask(Question question) {
        questions.add(question);
    }

    boolean mayAskMore() {
        return questions.size() < MAX_QUESTIONS;
    }

    /** Whether a group's rows are used. Adds a question if the uploader has not answered it. */
    boolean decide(RowGroup group, boolean isUsedByDefault) {
        Boolean answer = options.groups().get(group.id());
        if (answer == null) {
            answer = options.guess() ? group.suggestsImport() : isUsedByDefault;
            Question asked = ListImportPrompts.group(group, file.format());
            String best = ListImportPrompts.groupAnswer(group, group.suggestsImport());
            ask(asked.withAnswers(best, ListImportPrompts.groupAnswer(group, answer)));
        }
        return answer;
    }

    /** Asks whether a line is a different person from {@code other}, a row or a known name. */
    public boolean askIfOtherPerson(ListLine line, String other, boolean isLikely) {
        String id = "person-%d-%x".formatted(line.row().index(), other.hashCode());
        String label = line.row().summary() + " ≠ " + other;
        RowGroup group = new RowGroup(id, label, List.of(line.row()), isLikely);
        return mayAskMore() || options.groups().containsKey(id)
                ? decide(group, false)
                : isLikely && options.guess();
    }

    /** The cell with this meaning; empty if there is none. Some exports write 17 as 17.0. */
    public String cell(ListLine line, Meaning meaning) {
        return line.row()
                .cell(meanings.index(meaning))
                .replaceFirst("\\.0$|^#[A-Z].*|^(?i:n/a|nan)$", "");
    }

    /** The normalized member number of a line; empty if it has none. */
    public String number(ListLine line) {
        return Cells.numberKey(cell(line, Meaning.MEMBER_NUMBER));
    }

    /** Adds the line of a row, or replaces it. */
    void add(ListLine line) {
        lines.put(line.row().index(), line);
        decimals = Math.max(decimals, line.amount() == null ? 0 : line.amount().scale());
    }

    void add(LeftOut row) {
        leftOut.add(row);
    }

    /** Leaves out a line that has a mistake. */
    public void refuse(ListLine line, String rule, String message) {
        dropped.add(line);
        refuse(line.row(), rule, message);
    }

    /** Records an error in a row, with the cell in which it can be corrected. */
    void refuse(Row row, String rule, String message) {
        Meaning wrong =
                switch (rule) {
                    case "weight", "columns" -> Meaning.WEIGHT;
                    case "role" -> Meaning.ROLE;
                    case "message" -> Meaning.MESSAGE;
                    default -> Meaning.EMAIL;
                };
        int max = wrong == Meaning.MESSAGE ? ListCell.MAX_LENGTH : MAX_SHORT_CELL;
        int column = meanings.index(wrong.isPerson() ? meanings.person().orElse(wrong) : wrong);
        // A stray cell may be the rest of the weight, which must be typed again.
        String text = rule.equals("columns") ? "" : row.cell(column);
        String start = text.substring(0, Math.min(max, text.length()));
        ListCell shown = column < 0 ? null : new ListCell(row.index(), column + 1, start);
        add(new LeftOut(row.number(), row.summary(), rule, message, true, null, shown));
    }

    /** Skips a valid line. Pass {@code view} if the person can be invited individually. */
    public void skip(
            ListLine line, String rule, String message, ListPreview.@Nullable RowView view) {
        dropped.add(line);
        Row row = line.row();
        add(new LeftOut(row.number(), row.summary(), rule, message, false, view, null));
    }

    /** Removes a line that the caller handles separately, without reporting it as skipped. */
    public void takeOut(ListLine line) {
        dropped.add(line);
    }

    /** Makes a line refer to an account by its id. */
    public void identify(ListLine line, UUID accountId) {
        add(
                line.withPerson(
                        new PersonReference(PersonReference.Kind.USER_ID, accountId.toString())));
    }

    public boolean readsAddressless() {
        return options.addressless();
    }

    /** The lines that are not left out. */
    public List<ListLine> lines() {
        return lines.values().stream().filter(line -> !dropped.contains(line)).toList();
    }

    /** The rows that are left out, in the order of the file. A row can have several mistakes. */
    public List<LeftOut> leftOut() {
        return leftOut.stream().sorted(Comparator.comparingInt(LeftOut::number)).toList();
    }

    /** The skipped rows without their cells. */
    public List<LeftOut.Reason> reasons() {
        return leftOut().stream().map(row -> new LeftOut.Reason(row.number(), row.rule())).toList();
    }

    public List<Question> questions() {
        return List.copyOf(questions);
    }

    public List<ColumnView> columns() {
        return columns;
    }

    /** The questions that were answered by a default or a guess, so the import could go on. */
    public List<Question.Doubt> doubts() {
        return questions.stream().flatMap(question -> question.doubt().stream()).toList();
    }

    public ListOptions options() {
        return options;
    }

    ListPurpose purpose() {
        return purpose;
    }

    ListFile file() {
        return file;
    }

    /** The headers of the columns that are not read. */
    public List<String> ignoredColumns() {
        return columns.stream()
                .filter(column -> column.meaning() == Meaning.IGNORED && !column.header().isEmpty())
                .map(ColumnView::header)
                .toList();
    }

    /** The decimals needed for all weights; at least as many as the space has. */
    public int decimals(int spaceDecimals) {
        return Math.max(spaceDecimals, decimals);
    }

    /**
     * Checks that the list can be imported.
     *
     * @throws ProblemException {@code malformed-request}, with the open questions or else the
     *     errors
     */
    public void requireUsable() {
        List<FieldError> open =
                questions.stream()
                        .filter(one -> one.chosen() == null)
                        .map(one -> new FieldError(one.parameter(), "ambiguous", one.message()))
                        .toList();
        if (!open.isEmpty()) {
            throw new ProblemException(
                    PlatformProblem.MALFORMED_REQUEST
                            .with(purpose.consequence() + ". " + open.getFirst().message())
                            .because(open));
        }
        LineErrors errors = new LineErrors();
        leftOut().stream()
                .filter(LeftOut::invalid)
                .forEach(row ->
                        errors.add(file.format().place(row.number()), row.rule(), row.message()));
        if (!errors.isEmpty() && (!options.skipInvalid() || lines.isEmpty())) {
            throw new ProblemException(errors.problem(purpose.consequence()));
        }
        if (lines.isEmpty()) {
            throw withoutPeople();
        }
    }

    /** Whether all columns required for the list's purpose were identified. */
    boolean isComplete() {
        return meanings.person().isPresent()
                && (purpose == ListPurpose.INVITATIONS || meanings.index(Meaning.WEIGHT) >= 0);
    }

    private ProblemException withoutPeople() {
        if (isComplete()) {
            return ListQuery.refusal(file.format().place(2), "header", "must name a person");
        }
        String weight = purpose == ListPurpose.WEIGHTS ? "weight, and one " : "";
        String needed = "must name one column " + weight + "userId, handle or email";
        return ListQuery.refusal(file.format().place(1), "header", needed);
    }
}
