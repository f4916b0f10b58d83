package com.rechain.dao.tally.verify.register;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The header row of a CSV list of people. It finds columns by headings in several languages. */
record CsvHeaderRow(Csv.Row row) {

    /** The meanings of columns, each with its headings. The first heading wins over the others. */
    enum Column {
        ID("voterid userid id"),
        WALLET("wallet walletaddress address"),
        EMAIL(
                "email confirmedemail mail emailaddress emailadresse courriel correo correoelectronico البريدالالكتروني"),
        NAME(
                "name fullname displayname votername membername member mitglied nom nomcomplet membre nombre nombrecompleto socio الاسم"),
        FIRST_NAME("firstname givenname vorname prenom"),
        LAST_NAME(
                "lastname surname familyname nachname familienname nomdefamille apellido apellidos"),
        WEIGHT(
                "weight votingweight votes shares stimmgewicht gewicht stimmen anteile poids voix parts peso votos participaciones الوزن وزنالصوت حصص");

        private final List<String> headings;

        Column(String headings) {
            this.headings = List.of(headings.split(" "));
        }
    }

    /** The number of recognised columns; 0 if none of them identifies a person. */
    long score() {
        List<Column> known =
                Stream.of(Column.values()).filter(column -> !candidates(column).isEmpty()).toList();
        return known.equals(List.of(Column.WEIGHT)) ? 0 : known.size();
    }

    /** The position of a column; -1 if the list has none. */
    int find(Column column) throws RegisterException {
        List<Integer> all = candidates(column);
        List<Integer> best =
                all.stream()
                        .filter(at -> key(row.cell(at)).equals(column.headings.getFirst()))
                        .toList();
        List<Integer> found = best.isEmpty() ? all : best;
        if (found.size() > 1) {
            throw new RegisterException(
                    "Line %d: the columns '%s' and '%s' mean the same. Delete or rename the one that does not count."
                            .formatted(row.line(), row.cell(found.get(0)), row.cell(found.get(1))));
        }
        return found.isEmpty() ? -1 : found.getFirst();
    }

    private List<Integer> candidates(Column column) {
        return IntStream.range(0, row.cells().size())
                .filter(at -> column.headings.contains(key(row.cell(at))))
                .boxed()
                .toList();
    }

    /** The letters of a heading, without accents and remarks in brackets. */
    static String key(String heading) {
        return Normalizer.normalize(heading, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replaceAll("\\([^)]*\\)|\\P{L}", "");
    }
}
