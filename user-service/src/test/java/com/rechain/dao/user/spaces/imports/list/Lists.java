package com.rechain.dao.user.spaces.imports.list;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a list and says in one line what came of it. */
public final class Lists {
    private Lists() {}

    public static PeopleList read(
            byte[] file, ListPurpose purpose, ListOptions options, int decimals) {
        try {
            return ListReader.read(
                    file,
                    purpose,
                    options,
                    new WeightScale(decimals, "m²"),
                    LocalDate.of(2026, 6, 15));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String invitations(String text, String... parameters) {
        return invitations(text.getBytes(UTF_8), parameters);
    }

    static String invitations(byte[] file, String... parameters) {
        return describe(file, ListPurpose.INVITATIONS, parameters);
    }

    static String weights(String text, String... parameters) {
        return weights(text.getBytes(UTF_8), parameters);
    }

    static String weights(byte[] file, String... parameters) {
        return describe(file, ListPurpose.WEIGHTS, parameters);
    }

    /**
     * Questions begin with ?, mistakes with !, other rows that are left out with -. A star marks
     * the chosen answer.
     */
    private static String describe(byte[] file, ListPurpose purpose, String... parameters) {
        PeopleList list;
        try {
            list = read(file, purpose, options(parameters), 2);
        } catch (ProblemException e) {
            return e.problem().status() + " " + e.problem().errors().getFirst().rule();
        }
        return Stream.of(
                        list.questions().stream().map(Lists::describe),
                        list.lines().stream().map(Lists::describe),
                        list.leftOut().stream()
                                .map(row ->
                                        (row.invalid() ? "!" : "-")
                                                + row.number()
                                                + " "
                                                + row.rule()))
                .flatMap(parts -> parts)
                .collect(Collectors.joining(", "));
    }

    private static String describe(Question question) {
        if (question.parameter().equals("group")) {
            String chosen = String.valueOf(question.chosen());
            return "?"
                    + chosen.replaceFirst("(-.*)?:", " ")
                    + (question.cell().isEmpty() ? "" : " [" + question.cell() + "]");
        }
        boolean isLong = question.parameter().equals("encoding");
        return "?"
                + question.parameter()
                + (isLong
                        ? ""
                        : question.answers().stream()
                                .map(answer ->
                                        (answer.value().equals(question.chosen()) ? " *" : " ")
                                                + answer.value())
                                .collect(Collectors.joining()));
    }

    private static String describe(ListLine line) {
        String amount = line.amount() == null ? null : line.amount().toPlainString();
        return Stream.of(
                        line.lacksAddress() ? "(none)" : line.person().value(),
                        line.name(),
                        amount,
                        line.role(),
                        line.locale(),
                        line.message())
                .filter(Objects::nonNull)
                .map(Object::toString)
                .collect(Collectors.joining(" "));
    }

    public static ListOptions options(String... parameters) {
        ListQuery query = new ListQuery();
        List<String> columns = new ArrayList<>();
        List<String> groups = new ArrayList<>();
        List<ListCell> corrections = new ArrayList<>();
        for (String parameter : parameters) {
            String value = parameter.substring(parameter.indexOf('=') + 1);
            switch (parameter.substring(0, parameter.indexOf('='))) {
                case "sheet" -> query.sheet = value;
                case "encoding" -> query.encoding = value;
                case "column" -> columns.add(value);
                case "decimalMark" -> query.decimalMark = value;
                case "confirmRoles" -> query.confirmRoles = value;
                case "skipInvalid" -> query.skipInvalid = value;
                case "guess" -> query.guess = value;
                case "addressless" -> query.addressless = value;
                case "update" -> query.update = value;
                case "group" -> groups.add(value);
                case "repeated" -> query.repeated = value;
                case "rounded" -> query.rounded = value;
                case "cell" -> {
                    String[] parts = value.split(":", 3);
                    corrections.add(
                            new ListCell(
                                    Integer.parseInt(parts[0]),
                                    Integer.parseInt(parts[1]),
                                    parts[2]));
                }
                default -> throw new IllegalArgumentException(parameter);
            }
        }
        query.column = columns;
        query.group = groups;
        return query.options(null, corrections);
    }
}
