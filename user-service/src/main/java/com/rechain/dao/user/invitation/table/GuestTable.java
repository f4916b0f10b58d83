package com.rechain.dao.user.invitation.table;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.user.directory.line.LineErrors;
import com.rechain.dao.user.directory.line.PersonReference;
import com.rechain.dao.user.invitation.Offer;
import com.rechain.dao.user.membership.roster.Role;
import com.rechain.dao.user.table.Cells;
import com.rechain.dao.user.table.CsvTable;
import com.rechain.dao.user.table.Row;
import com.rechain.dao.user.weight.Weight;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads a table of people to invite. The first line names the {@link GuestColumns}. */
final class GuestTable {
    static final int MAX_LINES = 5_000;

    /** What a list with errors leads to. */
    static final String NOT_SENT = "No invitation was sent";

    private static final TextRule MESSAGE = TextRule.lines(0, 1_000);
    private static final TextRule NAME = TextRule.line(0, 100);

    private final List<GuestLine> lines = new ArrayList<>();
    private final LineErrors errors = new LineErrors();
    private final Map<String, String> places = new HashMap<>();
    private @Nullable GuestColumns columns;
    private boolean malformed;

    private GuestTable() {}

    /**
     * The people in {@code body}. The same person can be in it twice.
     *
     * @param declared the charset of the Content-Type, if it names one
     * @throws ProblemException if a line is not valid. It also names the lines that repeat a
     *     person, so that all mistakes can be corrected at once
     */
    static GuestList read(InputStream body, @Nullable Charset declared) throws IOException {
        GuestTable table = new GuestTable();
        CsvTable.read(body, declared, table::add);
        if (table.malformed) {
            throw new ProblemException(table.errors.problem(NOT_SENT));
        }
        if (table.columns == null) {
            throw GuestColumns.empty("line 1");
        }
        if (table.lines.isEmpty()) {
            throw GuestColumns.empty("line 2");
        }
        return new GuestList(table.lines, table.columns.ignored());
    }

    private void add(Row row) {
        if (columns == null) {
            columns = GuestColumns.of(row);
        } else if (lines.size() >= MAX_LINES) {
            throw new ProblemException(
                    PlatformProblem.PAYLOAD_TOO_LARGE.with(
                            "A table can have at most %d lines. Send the others in another table."
                                    .formatted(MAX_LINES)));
        } else {
            read(row, columns);
        }
    }

    private void read(Row row, GuestColumns table) {
        Optional<String> stray = row.strayCell(table.names());
        if (stray.isPresent()) {
            refuse(row, "columns", stray.get());
            return;
        }
        String text = table.person(row);
        Optional<PersonReference> person = person(row, table.kind(), text);
        Optional<Role> role = role(row, table.cell(row, "role"));
        Optional<Weight> weight = weight(row, table.cell(row, "weight"));
        String message = WrittenText.clean(table.cell(row, "message"));
        if (MESSAGE.check("message", message).isPresent()) {
            refuse(
                    row,
                    "message",
                    "must have a message of at most 1000 characters, without control characters");
        }
        String name = name(row, table.cell(row, "name"));
        String locale = locale(row, table.cell(row, "language"));
        if (person.isPresent() && role.isPresent()) {
            Offer offer = new Offer(role.get(), weight.orElse(null), message, name, locale);
            lines.add(new GuestLine(row.place(), person.get(), text, offer));
        }
    }

    private Optional<PersonReference> person(Row row, PersonReference.Kind by, String text) {
        Optional<PersonReference> person = PersonReference.parse(by, text);
        if (person.isEmpty()) {
            String expected =
                    "must name a person by %s, such as %s".formatted(by.field(), by.example());
            refuse(row, by.field(), expected + Cells.insteadOf(text));
            return person;
        }
        String earlier = places.putIfAbsent(GuestLine.identity(person.get(), text), row.place());
        if (earlier != null) {
            errors.add(row.place(), "unique", GuestLine.repeats(earlier));
        }
        return person;
    }

    private Optional<Role> role(Row row, String text) {
        if (text.isEmpty()) {
            return Optional.of(Role.MEMBER);
        }
        Optional<Role> role =
                Arrays.stream(Role.values())
                        .filter(one -> one.name().equalsIgnoreCase(text))
                        .findFirst();
        if (role.isEmpty()) {
            String known = Arrays.toString(Role.values());
            refuse(
                    row,
                    "role",
                    "must have one of %s as role, or none".formatted(known)
                            + Cells.insteadOf(text));
        }
        return role;
    }

    /** The weight of a line; empty for the one that the space gives. */
    private Optional<Weight> weight(Row row, String text) {
        Optional<Weight> weight = Weight.parse(text);
        if (weight.isEmpty() && !text.isEmpty()) {
            refuse(
                    row,
                    "weight",
                    "must have a whole number of up to 38 digits as weight, or none"
                            + Cells.insteadOf(text));
        }
        return weight;
    }

    private @Nullable String name(Row row, String text) {
        String name = WrittenText.cleanLine(text);
        if (NAME.check("name", name).isPresent()) {
            refuse(row, "name", "must have a name of at most 100 characters in one line, or none");
        }
        return name.isEmpty() ? null : name;
    }

    private @Nullable String locale(Row row, String text) {
        if (text.isEmpty()) {
            return null;
        }
        Optional<String> tag = LanguageCell.tag(text);
        if (tag.isEmpty()) {
            refuse(
                    row,
                    "language",
                    "must have a language such as de or fr-CH, or none" + Cells.insteadOf(text));
        }
        return tag.orElse(null);
    }

    private void refuse(Row row, String rule, String message) {
        malformed = true;
        errors.add(row.place(), rule, message);
    }
}
