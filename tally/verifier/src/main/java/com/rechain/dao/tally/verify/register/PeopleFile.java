package com.rechain.dao.tally.verify.register;

import com.rechain.dao.tally.verify.register.CsvHeaderRow.Column;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reads a CSV list of people: the user's member list, or the platform's list of names. */
final class PeopleFile {
    private static final int MAX_BYTES = 256 << 20;
    private static final int HEADER_WITHIN_ROWS = 20;
    private static final Pattern ID =
            Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|0x[0-9a-f]{40}");
    private static final Set<String> TOTALS =
            Set.of("total", "totals", "sum", "summe", "gesamt", "somme", "suma", "المجموع");

    private PeopleFile() {}

    /**
     * @param withWeights false for a list of names, whose weights are not read
     */
    static List<Person> read(String file, boolean withWeights) throws RegisterException {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw new RegisterException("It is larger than 256 MB.");
            }
            return parse(bytes, withWeights);
        } catch (NoSuchFileException _) {
            throw new RegisterException("There is no file " + file + ".");
        } catch (IOException | RegisterException e) {
            throw new RegisterException(file + " cannot be read. " + e.getMessage());
        }
    }

    static List<Person> parse(byte[] file, boolean withWeights) throws RegisterException {
        String start = HexFormat.of().formatHex(file, 0, Math.min(file.length, 4));
        if (start.equals("504b0304") || start.equals("d0cf11e0")) {
            throw new RegisterException(
                    "This is a workbook or another packed file. Save the sheet as CSV.");
        }
        String text = Csv.decode(file);
        CsvHeaderRow header = null;
        char separator = ',';
        for (char tried : Csv.SEPARATORS.toCharArray()) {
            for (Csv.Row row : Csv.rows(text, tried, HEADER_WITHIN_ROWS)) {
                if (new CsvHeaderRow(row).score() > (header == null ? 0 : header.score())) {
                    header = new CsvHeaderRow(row);
                    separator = tried;
                }
            }
        }
        if (header == null) {
            throw new RegisterException(
                    "No row names the columns. Add one with name, email or userId, and weight.");
        }
        return people(header, Csv.rows(text, separator, Integer.MAX_VALUE), withWeights);
    }

    private static List<Person> people(CsvHeaderRow header, List<Csv.Row> all, boolean withWeights)
            throws RegisterException {
        List<Integer> ids = List.of(header.find(Column.ID), header.find(Column.WALLET));
        int first = header.find(Column.FIRST_NAME);
        int last = header.find(Column.LAST_NAME);
        List<Integer> names =
                List.of(first, first >= 0 && last >= 0 ? -1 : header.find(Column.NAME), last);
        int email = header.find(Column.EMAIL);
        List<Csv.Row> rows = new ArrayList<>();
        List<Person> people = new ArrayList<>();
        for (Csv.Row row : all) {
            if (row.line() <= header.row().line() || row.cells().equals(header.row().cells())) {
                continue;
            }
            requireShape(row, header);
            Person person =
                    new Person(
                            row.line(),
                            ids.stream()
                                    .map(at -> row.cell(at).toLowerCase(Locale.ROOT))
                                    .filter(ID.asMatchPredicate())
                                    .findFirst()
                                    .orElse(""),
                            names.stream()
                                    .map(row::cell)
                                    .collect(Collectors.joining(" "))
                                    .replaceAll("[\\s\\h]+", " ")
                                    .strip(),
                            row.cell(email).toLowerCase(Locale.ROOT),
                            null);
            boolean isTotal =
                    row.equals(all.getLast())
                            && TOTALS.contains(CsvHeaderRow.key(String.join("", row.cells())));
            if (!isTotal && person.label().isEmpty()) {
                throw new RegisterException(
                        "Line %d names no person. Add the name, or delete the line."
                                .formatted(row.line()));
            }
            if (!isTotal) {
                rows.add(row);
                people.add(person);
            }
        }
        if (people.isEmpty()) {
            throw new RegisterException("It lists no people.");
        }
        int weight = withWeights ? header.find(Column.WEIGHT) : -1;
        return weight < 0 ? people : weighed(people, CsvWeights.parseColumn(rows, weight));
    }

    private static void requireShape(Csv.Row row, CsvHeaderRow header) throws RegisterException {
        if (row.hasUnclosedQuote()
                || row.cells().stream()
                        .skip(header.row().cells().size())
                        .anyMatch(cell -> !cell.isEmpty())) {
            throw new RegisterException(
                    "Line %d has more cells than the header, or a quote that is not closed. Put quotes around a cell that contains the separator."
                            .formatted(row.line()));
        }
    }

    private static List<Person> weighed(List<Person> people, List<BigDecimal> weights) {
        return IntStream.range(0, people.size())
                .mapToObj(at -> people.get(at).withWeight(weights.get(at)))
                .toList();
    }
}
