package com.rechain.dao.user.spaces.list;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.list.cell.Meaning;
import com.rechain.dao.user.spaces.list.cell.PersonReference;
import com.rechain.dao.user.spaces.list.file.ListFile;
import com.rechain.dao.user.spaces.list.file.Row;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A list as it was read: its people, the rows that are left out, and what has to be asked. The
 * feature that uses it leaves out further lines, such as those of people who are no members.
 */
public final class PeopleList {
    private static final int MAX_SHORT_CELL = 254;

    private final ListPurpose purpose;
    private final ListOptions options;
    private final ListFile file;
    private final List<ColumnView> columns;
    private final List<Question> questions = new ArrayList<>();
    private final Map<Integer, ListLine> lines = new LinkedHashMap<>();
    private final List<LeftOut> leftOut = new ArrayList<>();
    private final Set<ListLine> dropped = Collections.newSetFromMap(new IdentityHashMap<>());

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

    PeopleList(ListPurpose purpose, ListOptions options, ListFile file, List<ColumnView> columns) {
        this.purpose = purpose;
        this.options = options;
        this.file = file;
        this.columns = columns;
    }

    void ask(Question question) {
        questions.add(question);
    }

    /** Adds the line of a row, or replaces it. */
    void add(ListLine line) {
        lines.put(line.row().index(), line);
    }

    void add(LeftOut row) {
        leftOut.add(row);
    }

    /** Leaves out a line that has a mistake. */
    public void refuse(ListLine line, String rule, String message) {
        dropped.add(line);
        refuse(line.row(), rule, message);
    }

    /** Notes a mistake, with the cell in which it can be corrected. */
    void refuse(Row row, String rule, String message) {
        Meaning wrong =
                switch (rule) {
                    case "weight", "columns" -> Meaning.WEIGHT;
                    case "role" -> Meaning.ROLE;
                    case "message" -> Meaning.MESSAGE;
                    default -> Meaning.EMAIL;
                };
        int max = wrong == Meaning.MESSAGE ? ListCell.MAX_LENGTH : MAX_SHORT_CELL;
        LeftOut mistake = LeftOut.of(row, rule, message, true);
        add(
                columns.stream()
                        .filter(column -> wrong.excludes(column.meaning()))
                        .findFirst()
                        .map(column -> {
                            // A stray cell may be the rest of the weight, which must be typed
                            // again.
                            String text =
                                    rule.equals("columns") ? "" : row.cell(column.number() - 1);
                            return mistake.at(
                                    new ListCell(
                                            row.index(),
                                            column.number(),
                                            text.substring(0, Math.min(max, text.length()))));
                        })
                        .orElse(mistake));
    }

    /** Leaves out a line that has none. {@code view} is for a person who can be invited singly. */
    public void skip(
            ListLine line, String rule, String message, ListPreview.@Nullable RowView view) {
        dropped.add(line);
        add(LeftOut.of(line.row(), rule, message, false).with(view));
    }

    /** Takes out a line that is used in another way than the others. */
    public void takeOut(ListLine line) {
        dropped.add(line);
    }

    /** Makes a line name an account. */
    public void identify(ListLine line, UUID accountId) {
        add(line.naming(new PersonReference(PersonReference.Kind.USER_ID, accountId.toString())));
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

    /** The same without their cells. */
    public List<LeftOut.Reason> reasons() {
        return leftOut().stream().map(row -> new LeftOut.Reason(row.number(), row.rule())).toList();
    }

    public List<Question> questions() {
        return List.copyOf(questions);
    }

    public List<ColumnView> columns() {
        return columns;
    }

    /** The questions that did not stop the list. */
    public List<Question.Doubt> doubts() {
        return questions.stream().flatMap(question -> question.doubt().stream()).toList();
    }

    ListOptions options() {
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

    /** The decimals that all weights fit into: those of the space, or more. */
    public int decimals(int ofSpace) {
        return lines.values().stream()
                .map(ListLine::amount)
                .filter(Objects::nonNull)
                .mapToInt(BigDecimal::scale)
                .reduce(ofSpace, Math::max);
    }

    /**
     * Checks that the list can be sent.
     *
     * @throws ProblemException {@code malformed-request}, naming its questions or else its mistakes
     */
    public void requireUsable() {
        refusal()
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
    }

    private Optional<Problem> refusal() {
        List<Question> open = questions.stream().filter(one -> one.chosen() == null).toList();
        if (!open.isEmpty()) {
            return Optional.of(
                    PlatformProblem.MALFORMED_REQUEST
                            .with(purpose.consequence() + ". " + open.getFirst().message())
                            .because(
                                    open.stream()
                                            .map(one ->
                                                    new FieldError(
                                                            one.parameter(),
                                                            "ambiguous",
                                                            one.message()))
                                            .toList()));
        }
        LineErrors errors = new LineErrors();
        leftOut().stream()
                .filter(LeftOut::invalid)
                .forEach(row ->
                        errors.add(file.format().place(row.number()), row.rule(), row.message()));
        if (!errors.isEmpty() && (!options.skipInvalid() || lines.isEmpty())) {
            return Optional.of(errors.problem(purpose.consequence()));
        }
        return lines.isEmpty() ? Optional.of(withoutPeople()) : Optional.empty();
    }

    private Problem withoutPeople() {
        boolean isComplete =
                columns.stream().anyMatch(column -> column.meaning().isPerson())
                        && (purpose == ListPurpose.INVITATIONS
                                || columns.stream()
                                        .anyMatch(column -> column.meaning() == Meaning.WEIGHT));
        String needed =
                purpose == ListPurpose.WEIGHTS
                        ? "must name one column weight, and one userId, handle or email"
                        : "must name one column userId, handle or email";
        return ListQuery.refusal(
                        file.format().place(isComplete ? 2 : 1),
                        "header",
                        isComplete ? "must name a person" : needed)
                .problem();
    }
}
