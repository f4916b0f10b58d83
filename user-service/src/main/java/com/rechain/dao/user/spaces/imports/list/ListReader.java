package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.cell.Meaning;
import com.rechain.dao.user.spaces.imports.list.column.AmbiguousColumns;
import com.rechain.dao.user.spaces.imports.list.column.Column;
import com.rechain.dao.user.spaces.imports.list.column.ColumnChoice;
import com.rechain.dao.user.spaces.imports.list.column.ColumnGuess;
import com.rechain.dao.user.spaces.imports.list.column.ColumnMeanings;
import com.rechain.dao.user.spaces.imports.list.column.Table;
import com.rechain.dao.user.spaces.imports.list.column.TableNormalizer;
import com.rechain.dao.user.spaces.imports.list.column.WeightWorksheetJoin;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.ListFiles;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import com.rechain.dao.user.spaces.imports.list.file.text.CodePages;
import com.rechain.dao.user.spaces.imports.list.upload.LargeListLimit;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Parses an uploaded file into a list of people. It does not look up accounts or members. */
public final class ListReader {
    private static final Duration MAX_WAIT = Duration.ofSeconds(10);
    private final ListPurpose purpose;
    private final ListOptions options;
    private final WeightScale spaceScale;
    private final ListFile file;
    private final Table table;
    private final List<Row> unmatched;
    private final List<Column> columns;

    private ListReader(
            ListFile file, ListPurpose purpose, ListOptions options, WeightScale spaceScale) {
        this.purpose = purpose;
        this.options = options;
        this.spaceScale = spaceScale;
        this.file = file;
        Table plain = Table.of(TableNormalizer.withoutDittos(file.rows()));
        boolean choosesName = options.columns().stream().anyMatch(one -> one.meaning().isName());
        Table written =
                options.addressless()
                        ? TableNormalizer.withColumnOfAddresses(plain, options.guess(), choosesName)
                        : plain;
        Table withOwners =
                options.guess()
                        ? TableNormalizer.withOwnersOfLots(TableNormalizer.stacked(written))
                        : written;
        WeightWorksheetJoin lookup = WeightWorksheetJoin.of(withOwners, file.weightWorksheet());
        table = lookup.table();
        unmatched = lookup.unmatched();
        columns = Column.of(table, file, withOwners.width());
        for (ColumnChoice choice : options.columns()) {
            if (choice.number() > columns.size()) {
                String message = "must name one of the %d columns, not %s";
                throw ListQuery.refusal(
                        "column", "value", message.formatted(columns.size(), choice));
            }
        }
    }

    /**
     * Reads {@code content}. Errors in rows and open questions are part of the result.
     *
     * @param today used to decide whether a leaving date has passed
     * @throws ProblemException if the file cannot be read at all, or is too large
     */
    public static PeopleList read(
            byte[] content,
            ListPurpose purpose,
            ListOptions options,
            WeightScale ofSpace,
            LocalDate today)
            throws IOException {
        boolean isAcquired = LargeListLimit.acquire(content, MAX_WAIT);
        try {
            ListFile file = ListFiles.read(content, options.encoding(), options.sheet());
            List<Question> questions = new ArrayList<>();
            List<String> sheets = file.sheetsWithPeople();
            if (sheets.size() > 1) {
                String best = file.suggestedSheet();
                questions.add(
                        ListImportPrompts.sheet(sheets)
                                .withAnswers(best, options.guess() ? best : null));
                if (options.guess() && !best.equals(sheets.getFirst())) {
                    file = ListFiles.read(content, null, best);
                }
            }
            return new ListReader(file, purpose, options, ofSpace).read(questions, today);
        } finally {
            if (isAcquired) {
                LargeListLimit.release();
            }
        }
    }

    /** Asks each question only after the questions it depends on are answered. */
    private PeopleList read(List<Question> questions, LocalDate today) {
        ColumnMeanings meanings = meanings(options.columns());
        if (file.isEncodingGuessed()) {
            encodingQuestion(meanings).ifPresent(questions::add);
        }
        if (areAnswered(questions)) {
            meanings = resolveColumns(meanings, new ArrayList<>(options.columns()), questions);
        }
        PeopleList list = new PeopleList(purpose, options, file, columns, meanings);
        questions.forEach(list::ask);
        if (areAnswered(questions) && list.isComplete()) {
            new ListBodyReader(list, table, columns, meanings, spaceScale).read(today);
            int weight = meanings.index(Meaning.WEIGHT);
            if (weight >= 0 && columns.get(weight).isLookedUp()) {
                String message =
                        "of the sheet with the weights must match one row of the sheet with the addresses";
                unmatched.forEach(row -> list.add(LeftOut.of(row, "email", message, true)));
            }
        }
        return list;
    }

    /** Guesses one meaning at a time, because each can change the doubts about the others. */
    private ColumnMeanings resolveColumns(
            ColumnMeanings meanings, List<ColumnChoice> chosen, List<Question> questions) {
        AmbiguousColumns doubts = new AmbiguousColumns(columns, meanings, chosen);
        for (AmbiguousColumns.Doubt doubt : doubts.find(table, purpose == ListPurpose.WEIGHTS)) {
            ColumnChoice taken = options.guess() ? doubt.suggested() : doubt.taken();
            questions.add(
                    ListImportPrompts.column(doubt.choices(), columns)
                            .withAnswers(doubt.suggested(), taken));
            if (options.guess()) {
                chosen.add(doubt.suggested());
                return resolveColumns(meanings(chosen), chosen, questions);
            }
        }
        return meanings;
    }

    private ColumnMeanings meanings(List<ColumnChoice> chosen) {
        ColumnGuess guess =
                new ColumnGuess(columns, chosen, Objects.toString(spaceScale.unit(), ""));
        ColumnMeanings found =
                purpose == ListPurpose.WEIGHTS
                        ? guess.forWeights(options.addressless())
                        : guess.forInvitations(options.guess());
        if (options.addressless() || options.update()) {
            guess.findRegisterColumns(options.update());
        }
        return found;
    }

    private static boolean areAnswered(List<Question> questions) {
        return questions.stream().allMatch(question -> question.chosen() != null);
    }

    /** Looks for garbled text in used cells, and in a header that may name another column. */
    private Optional<Question> encodingQuestion(ColumnMeanings meanings) {
        boolean isComplete = meanings.person().isPresent() && meanings.index(Meaning.WEIGHT) >= 0;
        boolean needsHeader = purpose == ListPurpose.INVITATIONS || !isComplete;
        int header =
                table.header() == null ? table.body().getFirst().number() : table.header().number();
        for (Row row : file.rows()) {
            for (int column = 0; column < row.width(); column++) {
                boolean isUsed = row.number() == header && needsHeader && !row.hasAddress();
                if ((isUsed || meanings.of(column) != Meaning.IGNORED)
                        && CodePages.isGarbled(row.cell(column))) {
                    String place = file.format().place(row.number());
                    return Optional.of(ListImportPrompts.encoding(place, row.cell(column)));
                }
            }
        }
        return Optional.empty();
    }
}
