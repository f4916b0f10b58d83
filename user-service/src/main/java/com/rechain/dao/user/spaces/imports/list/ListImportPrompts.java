package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.user.spaces.imports.list.Question.Answer;
import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.DecimalMark;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.column.Column;
import com.rechain.dao.user.spaces.imports.list.column.ColumnChoice;
import com.rechain.dao.user.spaces.imports.list.file.ListFile;
import com.rechain.dao.user.spaces.imports.list.file.ListFormat;
import com.rechain.dao.user.spaces.imports.list.file.text.CodePages;
import com.rechain.dao.user.spaces.imports.list.group.RowGroup;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Builds the prompts for an ambiguous member import. */
final class ListImportPrompts {
    private ListImportPrompts() {}

    static Question sheet(List<String> names) {
        String message = "Several sheets may have the list. Name one as sheet, or * for all: %s.";
        List<String> options = new ArrayList<>(names);
        options.addAll(
                names.size() <= ListFile.MAX_SHEETS ? List.of(ListFile.ALL_SHEETS) : List.of());
        String quoted = String.join(", ", names.stream().map(Cells::quote).toList());
        List<Answer> answers = options.stream().map(name -> new Answer(name, name)).toList();
        return new Question("sheet", message.formatted(quoted), "", answers);
    }

    static Question encoding(String location, String cell) {
        String message =
                "The text is not UTF-8, and %s does not look like Windows-1252: %s. Name its code page as"
                        + " encoding, such as windows-1256, or save the file as CSV UTF-8.";
        List<Answer> answers = new ArrayList<>();
        CodePages.decodings(cell).forEach((name, text) -> answers.add(new Answer(name, text)));
        String prompt = message.formatted(location, Cells.quote(cell));
        return new Question("encoding", prompt, Cells.shorten(cell), answers);
    }

    static Question column(List<ColumnChoice> choices, List<Column> columns) {
        List<Answer> answers = new ArrayList<>();
        List<String> options = new ArrayList<>();
        for (ColumnChoice choice : choices) {
            String example = choice.number() == 0 ? "" : columns.get(choice.number() - 1).example();
            answers.add(new Answer(choice.toString(), example));
            String shown = choice.number() == 0 ? "none" : Cells.quote(example);
            options.add("column=%s (%s)".formatted(choice, shown));
        }
        String message = "It is not clear which column has the meaning %s. Send %s.";
        String prompt =
                message.formatted(choices.getFirst().meaning(), String.join(" or ", options));
        return new Question("column", prompt, "", answers);
    }

    static Question decimalMark(String location, String cell, NumberCell number) {
        String point = decimal(number.value(DecimalMark.POINT).orElseThrow());
        String comma = decimal(number.value(DecimalMark.COMMA).orElseThrow());
        List<Answer> answers = List.of(new Answer("POINT", point), new Answer("COMMA", comma));
        String message =
                "%s in %s can be %s or %s. Send decimalMark=POINT for the first, or decimalMark=COMMA.";
        String prompt = message.formatted(Cells.quote(cell), location, point, comma);
        return new Question("decimalMark", prompt, cell, answers);
    }

    static Question roles(ListLine first, String cell, long count) {
        String message =
                "%d of the people would get a role above member, the first %s in %s. Send confirmRoles=true if"
                        + " these are roles in the space, or column=0:ROLE if they are not.";
        String prompt = message.formatted(count, Cells.quote(cell), first.place());
        List<Answer> answers = List.of(new Answer("true", Long.toString(count)));
        return new Question("confirmRoles", prompt, Cells.shorten(cell), answers);
    }

    static Question decimals(ListLine line, BigDecimal weight, int present) {
        String message =
                "The weight %s in %s needs %d decimals, and the space has %d. Set its weightDecimals first; all"
                        + " proportions stay.";
        String prompt = message.formatted(decimal(weight), line.place(), weight.scale(), present);
        List<Answer> answers = List.of(new Answer(Integer.toString(weight.scale()), ""));
        return new Question("weightDecimals", prompt, decimal(weight), answers);
    }

    static Question group(RowGroup group, ListFormat format) {
        String count = Integer.toString(group.rows().size());
        String message =
                group.kind().equals("person")
                        ? "It is not clear whether %s, which %s, is a further person. Send group=%4$s if so, or group=%5$s."
                        : "It is not clear whether to use %s, which %s (%s of this kind). Send group=%s or group=%s.";
        String location = format.place(group.rows().getFirst().number());
        String reason = skipReason(group).replaceFirst("^is a t", "may be a t");
        String use = groupAnswer(group, true);
        String skip = groupAnswer(group, false);
        String prompt = message.formatted(location, reason, count, use, skip);
        List<Answer> answers = List.of(new Answer(use, count), new Answer(skip, count));
        return new Question("group", prompt, group.label(), answers);
    }

    static String groupAnswer(RowGroup group, boolean isUsed) {
        return group.id() + (isUsed ? ":USE" : ":SKIP");
    }

    static String skipReason(RowGroup group) {
        return switch (group.kind()) {
            case "hidden" -> "is hidden in the sheet";
            case "total" -> "is a total";
            case "title" -> "is a title";
            case "note" -> "is a note, not a person";
            case "struck" -> "is struck out";
            case "coloured" -> "has another colour";
            case "unit" -> "has its weight in another unit";
            case "unweighted" -> "has no weight";
            case "table" ->
                    group.label().isEmpty()
                            ? "is in a further table"
                            : "is under " + Cells.quote(group.label());
            default -> "says " + Cells.quote(group.label());
        };
    }

    static Question repeated(ListLine line, List<RepeatedPeople.Handling> options) {
        String name = Objects.requireNonNullElse(line.name(), line.text());
        String message = "%s is named again in %s. Send one of %s as repeated.";
        String person = Cells.quote(line.lacksAddress() ? name : line.text());
        String prompt = message.formatted(person, line.place(), options);
        List<Answer> answers = options.stream().map(one -> new Answer(one.name(), "")).toList();
        return new Question("repeated", prompt, name, answers);
    }

    static Question rounded(String location, BigDecimal exact, BigDecimal rounded) {
        String full = decimal(exact);
        String cut = decimal(rounded);
        String message = "The weight in %s is %s. Send rounded=true for %s, or rounded=false.";
        List<Answer> answers = List.of(new Answer("true", cut), new Answer("false", full));
        return new Question("rounded", message.formatted(location, full, cut), full, answers);
    }

    private static String decimal(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
