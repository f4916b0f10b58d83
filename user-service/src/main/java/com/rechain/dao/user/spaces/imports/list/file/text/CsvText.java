package com.rechain.dao.user.spaces.imports.list.file.text;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.cell.PersonCell;
import com.rechain.dao.user.spaces.imports.list.file.RowCollector;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * CSV text with its detected separator, which in Excel depends on the computer's region.
 *
 * @param firstLine the file line number at which {@code rows} begins
 * @param separator a space if each line has a person, a space and a number
 */
record CsvText(String rows, int firstLine, char separator) {
    static final char BLANK = ' ';

    /** A pseudo-separator for several spaces or a dash, as in text copied from a PDF or email. */
    static final char GAP = '\0';

    private static final Pattern GAPS = Pattern.compile("\\h++[-–]\\h++|\\h{2,}+");

    // On a tie the earlier one wins. Commas come late because names and numbers contain them.
    private static final String SEPARATORS = "\t;|,؛،";
    private static final int SAMPLE_LINES = 200;

    // A first line such as sep=; tells Excel the separator.
    private static final Pattern SEPARATOR_LINE =
            Pattern.compile("\"?sep=([,;\t|])\"?(\r\n|\r|\n)", Pattern.CASE_INSENSITIVE);

    static CsvText of(String text) {
        Matcher named = SEPARATOR_LINE.matcher(text);
        if (named.lookingAt()) {
            return new CsvText(text.substring(named.end()), 2, named.group(1).charAt(0));
        }
        List<String> lines =
                text.lines().filter(line -> !line.isBlank()).limit(SAMPLE_LINES).toList();
        // Below a lone "Name", commas belong to the names.
        if (!text.contains("@")
                && !lines.isEmpty()
                && lines.getFirst().matches("\\p{L}+")
                && ColumnName.of(lines.getFirst()).meaning().isName()) {
            return new CsvText(text, 1, '\t');
        }
        char best = ',';
        int bestScore = 0;
        for (char separator : (SEPARATORS + BLANK).toCharArray()) {
            int score =
                    lines.stream().mapToInt(line -> score(split(line, separator), separator)).sum();
            if (score > bestScore) {
                best = separator;
                bestScore = score;
            }
        }
        List<String> withAt = lines.stream().filter(line -> line.indexOf('@') > 0).toList();
        boolean hasGaps =
                2 * addresses(withAt, best) < withAt.size()
                        && 2 * addresses(withAt, GAP) > withAt.size();
        return new CsvText(text, 1, hasGaps ? GAP : best);
    }

    private static long addresses(List<String> lines, char separator) {
        return lines.stream()
                .filter(line -> split(line, separator).stream().anyMatch(PersonCell::isPerson))
                .count();
    }

    /** How much the cells look like a row of a list. A header counts more than all other rows. */
    private static int score(List<String> cells, char separator) {
        if (cells.size() < 2 || (separator == BLANK && !NumberCell.isNumber(cells.getLast()))) {
            return 0;
        }
        List<ColumnName> names =
                cells.stream().map(ColumnName::of).filter(ColumnName::isExact).toList();
        if (separator != BLANK && names.stream().anyMatch(name -> name.meaning().isPerson())) {
            return 10 * SAMPLE_LINES * names.size();
        }
        if (cells.stream().anyMatch(PersonCell::isPerson)) {
            return 3;
        }
        return separator == BLANK ? 0 : 1;
    }

    /** Splits a line outside quotes, or at its last blank. */
    static List<String> split(String line, char separator) {
        if (separator == GAP) {
            return List.of(GAPS.split(line.strip(), RowCollector.MAX_COLUMNS + 1));
        }
        if (separator == BLANK) {
            String text = line.strip();
            int blank = text.lastIndexOf(BLANK);
            String last = text.substring(blank + 1);
            return blank < 0 || !(NumberCell.isNumber(last) || ColumnName.of(last).isExact())
                    ? List.of(text)
                    : List.of(Cells.trim(text.substring(0, blank)).replaceFirst("[:=]$", ""), last);
        }
        List<String> cells = new ArrayList<>();
        boolean quoted = false;
        int start = 0;
        for (int i = 0; i <= line.length() && cells.size() <= RowCollector.MAX_COLUMNS; i++) {
            quoted ^= i < line.length() && line.charAt(i) == '"';
            if (i == line.length() || (line.charAt(i) == separator && !quoted)) {
                cells.add(Cells.trim(line.substring(start, i).replace("\"", "")));
                start = i + 1;
            }
        }
        return cells;
    }
}
