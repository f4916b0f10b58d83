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
import java.util.stream.Stream;

/** Builds the prompts for an ambiguous member import. */
final class Questions {
    private Questions() {}

    static Question sheet(List<String> names) {
        String message = "Several sheets may have the list. Name one as sheet, or * for all: %s.";
        List<String> ways = new ArrayList<>(names);
        ways.addAll(names.size() <= ListFile.MAX_SHEETS ? List.of(ListFile.ALL_SHEETS) : List.of());
        String quoted = String.join(", ", names.stream().map(Cells::quote).toList());
        List<Answer> answers = ways.stream().map(name -> new Answer(name, name)).toList();
        return new Question("sheet", message.formatted(quoted), "", answers);
    }

    static Question encoding(String place, String cell) {
        String message =
                "The text is not UTF-8, and %s does not look like Windows-1252: %s. Name its code page as"
                        + " encoding, such as windows-1256, or save the file as CSV UTF-8.";
        List<Answer> answers = new ArrayList<>();
        CodePages.readings(cell).forEach((name, text) -> answers.add(new Answer(name, text)));
        String asked = message.formatted(place, Cells.quote(cell));
        return new Question("encoding", asked, Cells.shorten(cell), answers);
    }

    static Question column(List<ColumnChoice> choices, List<Column> columns) {
        List<Answer> answers = new ArrayList<>();
        List<String> ways = new ArrayList<>();
        for (ColumnChoice choice : choices) {
            String shows = choice.number() == 0 ? "" : columns.get(choice.number() - 1).example();
            answers.add(new Answer(choice.toString(), shows));
            String named = choice.number() == 0 ? "none" : Cells.quote(shows);
            ways.add("column=%s (%s)".formatted(choice, named));
        }
        String message = "It is not clear which column has the meaning %s. Send %s.";
        String asked = message.formatted(choices.getFirst().meaning(), String.join(" or ", ways));
        return new Question("column", asked, "", answers);
    }

    static Question decimalMark(String place, String cell, NumberCell number) {
        String point = plain(number.value(DecimalMark.POINT).orElseThrow());
        String comma = plain(number.value(DecimalMark.COMMA).orElseThrow());
        List<Answer> answers = List.of(new Answer("POINT", point), new Answer("COMMA", comma));
        String message =
                "%s in %s can be %s or %s. Send decimalMark=POINT for the first, or decimalMark=COMMA.";
        String asked = message.formatted(Cells.quote(cell), place, point, comma);
        return new Question("decimalMark", asked, cell, answers);
    }

    static Question roles(ListLine first, String cell, long count) {
        String message =
                "%d of the people would get a role above member, the first %s in %s. Send confirmRoles=true if"
                        + " these are roles in the space, or column=0:ROLE if they are not.";
        String asked = message.formatted(count, Cells.quote(cell), first.place());
        List<Answer> answers = List.of(new Answer("true", Long.toString(count)));
        return new Question("confirmRoles", asked, Cells.shorten(cell), answers);
    }

    static Question decimals(ListLine line, BigDecimal weight, int present) {
        String message =
                "The weight %s in %s needs %d decimals, and the space has %d. Set its weightDecimals first; all"
                        + " proportions stay.";
        String asked = message.formatted(plain(weight), line.place(), weight.scale(), present);
        List<Answer> answers = List.of(new Answer(Integer.toString(weight.scale()), ""));
        return new Question("weightDecimals", asked, plain(weight), answers);
    }

    static Question group(RowGroup group, ListFormat format) {
        String count = Integer.toString(group.rows().size());
        String message =
                group.kind().equals("person")
                        ? "It is not clear whether %s, which %s, is a further person. Send group=%4$s if so, or group=%5$s."
                        : "It is not clear whether to use %s, which %s (%s of this kind). Send group=%s or group=%s.";
        String place = format.place(group.rows().getFirst().number());
        String reason = reason(group).replaceFirst("^is a t", "may be a t");
        String asked = message.formatted(place, reason, count, use(group, true), use(group, false));
        Stream<Answer> answers =
                Stream.of(true, false).map(is -> new Answer(use(group, is), count));
        return new Question("group", asked, group.label(), answers.toList());
    }

    static String use(RowGroup group, boolean isUsed) {
        return group.id() + (isUsed ? ":USE" : ":SKIP");
    }

    static String reason(RowGroup group) {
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

    static Question repeated(ListLine line, List<RepeatedPeople.Handling> ways) {
        String name = Objects.requireNonNullElse(line.name(), line.text());
        String message = "%s is named again in %s. Send one of %s as repeated.";
        String who = Cells.quote(line.lacksAddress() ? name : line.text());
        List<Answer> answers = ways.stream().map(way -> new Answer(way.name(), "")).toList();
        return new Question("repeated", message.formatted(who, line.place(), ways), name, answers);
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
