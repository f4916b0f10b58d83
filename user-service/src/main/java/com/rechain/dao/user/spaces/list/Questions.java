package com.rechain.dao.user.spaces.list;

import com.rechain.dao.user.spaces.list.Question.Answer;
import com.rechain.dao.user.spaces.list.cell.Cells;
import com.rechain.dao.user.spaces.list.cell.DecimalMark;
import com.rechain.dao.user.spaces.list.cell.NumberCell;
import com.rechain.dao.user.spaces.list.column.Column;
import com.rechain.dao.user.spaces.list.column.ColumnChoice;
import com.rechain.dao.user.spaces.list.file.ListFile;
import com.rechain.dao.user.spaces.list.file.ListFormat;
import com.rechain.dao.user.spaces.list.file.text.CodePages;
import com.rechain.dao.user.spaces.list.group.RowGroup;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Words the questions about a list. */
final class Questions {
    private Questions() {}

    static Question sheet(List<String> names) {
        String message = "Several sheets may have the list. Name one as sheet, or * for all: %s.";
        return new Question(
                "sheet",
                message.formatted(String.join(", ", names.stream().map(Cells::quote).toList())),
                "",
                Stream.concat(
                                names.stream(),
                                Stream.of(ListFile.ALL_SHEETS)
                                        .filter(_ -> names.size() <= ListFile.MAX_SHEETS))
                        .map(name -> new Answer(name, name))
                        .toList());
    }

    static Question encoding(String place, String cell) {
        String message =
                "The text is not UTF-8, and %s does not look like Windows-1252: %s. Name its code page as"
                        + " encoding, such as windows-1256, or save the file as CSV UTF-8.";
        return new Question(
                "encoding",
                message.formatted(place, Cells.quote(cell)),
                Cells.shorten(cell),
                CodePages.readings(cell).entrySet().stream()
                        .map(reading -> new Answer(reading.getKey(), reading.getValue()))
                        .toList());
    }

    static Question column(List<ColumnChoice> choices, List<Column> columns) {
        List<Answer> answers = new ArrayList<>();
        List<String> ways = new ArrayList<>();
        for (ColumnChoice choice : choices) {
            String shows = choice.number() == 0 ? "" : columns.get(choice.number() - 1).example();
            answers.add(new Answer(choice.toString(), shows));
            ways.add(
                    "column=%s (%s)"
                            .formatted(choice, choice.number() == 0 ? "none" : Cells.quote(shows)));
        }
        String message = "It is not clear which column has the meaning %s. Send %s.";
        return new Question(
                "column",
                message.formatted(choices.getFirst().meaning(), String.join(" or ", ways)),
                "",
                answers);
    }

    static Question decimalMark(String place, String cell, NumberCell number) {
        List<Answer> answers =
                Stream.of(DecimalMark.values())
                        .map(mark ->
                                new Answer(mark.name(), plain(number.value(mark).orElseThrow())))
                        .toList();
        String message =
                "%s in %s can be %s or %s. Send decimalMark=POINT for the first, or decimalMark=COMMA.";
        return new Question(
                "decimalMark",
                message.formatted(
                        Cells.quote(cell),
                        place,
                        answers.getFirst().shows(),
                        answers.getLast().shows()),
                cell,
                answers);
    }

    static Question roles(ListLine first, String cell, long count) {
        String message =
                "%d of the people would get a role above member, the first %s in %s. Send confirmRoles=true if"
                        + " these are roles in the space, or column=0:ROLE if they are not.";
        return new Question(
                "confirmRoles",
                message.formatted(count, Cells.quote(cell), first.place()),
                Cells.shorten(cell),
                List.of(new Answer("true", Long.toString(count))));
    }

    static Question decimals(ListLine line, BigDecimal weight, int present) {
        String message =
                "The weight %s in %s needs %d decimals, and the space has %d. Set its weightDecimals first; all"
                        + " proportions stay.";
        return new Question(
                "weightDecimals",
                message.formatted(plain(weight), line.place(), weight.scale(), present),
                plain(weight),
                List.of(new Answer(Integer.toString(weight.scale()), "")));
    }

    static Question group(RowGroup group, ListFormat format) {
        String count = Integer.toString(group.rows().size());
        String message =
                "It is not clear whether to use %s, which %s (%s of this kind). Send group=%s or group=%s.";
        return new Question(
                "group",
                message.formatted(
                        format.place(group.rows().getFirst().number()),
                        reason(group),
                        count,
                        use(group, true),
                        use(group, false)),
                group.label(),
                List.of(new Answer(use(group, true), count), new Answer(use(group, false), count)));
    }

    static String use(RowGroup group, boolean isUsed) {
        return group.id() + (isUsed ? ":USE" : ":SKIP");
    }

    static String reason(RowGroup group) {
        return switch (group.kind()) {
            case "hidden" -> "is hidden in the sheet";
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

    static Question repeated(ListLine line, List<RepeatedPeople.Handling> ways) {
        return new Question(
                "repeated",
                "%s is named again in %s. Send one of %s as repeated."
                        .formatted(
                                Cells.quote(
                                        line.lacksAddress()
                                                ? String.valueOf(line.name())
                                                : line.text()),
                                line.place(),
                                ways),
                Objects.requireNonNullElse(line.name(), line.text()),
                ways.stream().map(way -> new Answer(way.name(), "")).toList());
    }

    static Question rounded(String place, BigDecimal exact, BigDecimal rounded) {
        return new Question(
                "rounded",
                "The weight in %s is %s. Send rounded=true for %s, or rounded=false."
                        .formatted(place, plain(exact), plain(rounded)),
                plain(exact),
                List.of(new Answer("true", plain(rounded)), new Answer("false", plain(exact))));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
