package com.rechain.dao.user.spaces.imports.list.column;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import com.rechain.dao.user.spaces.imports.list.cell.ColumnName;
import com.rechain.dao.user.spaces.imports.list.cell.DateCell;
import com.rechain.dao.user.spaces.imports.list.cell.DecimalMark;
import com.rechain.dao.user.spaces.imports.list.cell.Fractions;
import com.rechain.dao.user.spaces.imports.list.cell.ListKeywords;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Judges whether a column of an uploaded member list may hold voting weights. Any numeric column
 * may, unless there is evidence against it.
 *
 * @param cells its first cells with a letter or digit, however far down they are
 */
record NumberColumn(Column column, List<String> cells, List<Row> body) {
    private static final int SAMPLE = 200;
    private static final int MAX_SUMMED = 1_000;
    private static final Pattern YEAR = Pattern.compile("\\b20\\d\\d\\b");
    private static final Pattern CODE = Pattern.compile("\\+.*|0\\d.*");
    private static final Pattern PHONE = Pattern.compile("(\\d ?){8,14}[1-9]");
    private static final Pattern COUNT_OF =
            Pattern.compile("(?i)(no\\.?|number|#) of |anzahl|nombre d|عدد");
    private static final Pattern IDENTIFIER_HEADER =
            Pattern.compile("(?i)(\\bno|nr|number|nummer|\\bid)\\.?$|^رقم");
    private static final Pattern REMARK =
            Pattern.compile("\\((?!(EUR|CHF|USD|GBP|MEA)\\))[^)]*\\p{L}{2}");
    private static final Set<String> BODY_WEIGHT_HEADERS =
            Set.copyOf(Cells.words("weight Gewicht poids peso الوزن"));

    static NumberColumn of(Column column, List<Row> people, List<Row> body) {
        // The weights may appear only in the rows of lots or subtotals.
        boolean standApart =
                ListKeywords.namesWeights(column.caption())
                        && people.stream().allMatch(row -> row.cell(column.index()).isEmpty());
        Stream<String> cells =
                (standApart ? body : people).stream().map(row -> row.cell(column.index()));
        Predicate<String> saysSomething = cell -> cell.chars().anyMatch(Character::isLetterOrDigit);
        return new NumberColumn(column, cells.filter(saysSomething).limit(SAMPLE).toList(), body);
    }

    boolean mayBeWeights() {
        String caption = column.caption();
        boolean hasUnit = !NumberCell.commonUnit(cells).isEmpty();
        Predicate<String> isDate =
                cell -> DateCell.isDate(cell) && !NumberCell.isNumber(cell) && !hasUnit;
        Predicate<String> isText = cell -> cell.contains("@") || !Cells.hasDigit(cell);
        if (column.isOverflow() || cells.stream().allMatch(isText.or(isDate))) {
            return false;
        }
        if (ListKeywords.anyIn(caption, ListKeywords.VOTES, ListKeywords.SHARES, ListKeywords.SIZE)
                || COUNT_OF.matcher(caption).find()) {
            return !(IDENTIFIER_HEADER.matcher(caption).find() && areDistinct());
        }
        return hasNumbers() && !isLabel();
    }

    private boolean hasNumbers() {
        String unit = NumberCell.commonUnit(cells);
        Predicate<String> isNumber = cell -> NumberCell.of(cell, unit).isPresent();
        Predicate<String> isLikeOne =
                cell -> NumberCell.unit(cell).startsWith("/") || cell.startsWith("=");
        return 2
                        * cells.stream()
                                .filter(isNumber.or(isLikeOne).or(ListKeywords::namesWeights))
                                .count()
                >= cells.size();
    }

    /** Whether it holds member numbers, years, telephone numbers or postcodes. */
    private boolean isLabel() {
        String caption = column.caption();
        boolean isNumbering = ListKeywords.NUMBERING.isIn(caption) || ColumnName.isLabel(caption);
        // "Unit" names a flat, but "Unit factor" does not.
        boolean isOnlyNumbering =
                IDENTIFIER_HEADER.matcher(caption).find()
                        || ListKeywords.NUMBERING.is(caption)
                        || (isNumbering
                                && ListKeywords.anyIn(
                                        caption, ListKeywords.MEMBER, ListKeywords.LOT));
        return (ListKeywords.isPersonal(caption) && !addsUpToAWhole())
                || isOnlyNumbering
                || (isNumbering
                        && areDistinct()
                        && !addsUpToAWhole()
                        && (column.index() == 0 || column.countsUp() || haveOneLength(4)))
                || (column.countsUp() && (column.index() == 0 || cells.size() > 4))
                || cells.stream().allMatch(DateCell::isDate)
                || cells.stream().anyMatch(CODE.asMatchPredicate())
                || (haveOneLength(9) && cells.stream().anyMatch(PHONE.asMatchPredicate()));
    }

    private boolean areDistinct() {
        return Set.copyOf(cells).size() == cells.size();
    }

    private boolean haveOneLength(int min) {
        int length = cells.isEmpty() ? min : cells.getFirst().length();
        return length >= min
                && cells.stream().allMatch(cell -> cell.matches("[^.,]{" + length + "}"));
    }

    /** Whether the column may not hold weights although its header says so. */
    boolean isSuspect() {
        return column.isHidden()
                || REMARK.matcher(column.header()).find()
                || ListKeywords.anyIn(
                        column.caption(), ListKeywords.BODY, ListKeywords.OLD, ListKeywords.FEE)
                || (column.header().isEmpty() && !column.caption().isEmpty())
                || hasUnknownUnit();
    }

    private boolean hasUnknownUnit() {
        String unit = NumberCell.commonUnit(cells);
        Stream<String> withUnit = cells.stream().filter(cell -> NumberCell.unit(cell).equals(unit));
        return !unit.isEmpty() && !unit.startsWith("/") && !withUnit.allMatch(NumberCell::isNumber);
    }

    /** Whether the header and numbers could also be body weights. */
    boolean mayBeBodyWeights() {
        return BODY_WEIGHT_HEADERS.contains(Cells.normalize(column.header()))
                && areBetween(15, 330);
    }

    /** Whether the header and numbers could also be musical parts, such as "Stimme 2". */
    boolean mayBeChoirParts() {
        return ListKeywords.VOICE.is(column.header()) && areBetween(1, 8) && !areBetween(1, 1);
    }

    /**
     * Above 0 if the column probably has the weights, and below 0 if it probably has something
     * else.
     */
    int score() {
        String caption = column.caption() + " " + column.example().replaceAll("[\\d.,]", "");
        if (column.isHidden()
                || !hasNumbers()
                || ListKeywords.anyIn(caption, ListKeywords.BODY, ListKeywords.FEE)
                || (mayBeChoirParts() && Cells.normalize(caption).equals("stimme"))) {
            return -1;
        }
        boolean isSize =
                ListKeywords.SIZE.isIn(caption)
                        || (caption.isBlank() && !looksLikeNumbering())
                        || caption.matches(".*([%‰]|/10).*");
        boolean isShare =
                ListKeywords.SHARES.isIn(caption)
                        || NumberCell.commonUnit(cells).startsWith("/")
                        || !Fractions.numerators(cells).isEmpty();
        boolean isVotes = ListKeywords.VOTES.isIn(caption) && !ListKeywords.RATE.isIn(caption);
        int byName = isVotes ? 12 : isShare ? 7 : isSize ? 2 : 0;
        boolean isSummed = addsUpToAWhole() || (byName == 0 && isSummedInTable());
        return byName
                + (year() == 0 && isSummed ? 1 : 0)
                + (ListKeywords.NEW.isIn(caption) ? 2 : 0)
                - (byName > 0 && ListKeywords.OLD.isIn(caption) ? 2 : 0);
    }

    /**
     * Whether all its numbers, also of people without an address, make a whole or end with their
     * sum.
     */
    private boolean isSummedInTable() {
        int index = column.index();
        List<Row> rows =
                body.stream()
                        .filter(row -> !row.hidden() && !row.style(index).isStruck())
                        .filter(row -> NumberCell.isNumber(row.cell(index)))
                        .toList();
        if (body.size() > MAX_SUMMED
                || rows.size() < 3
                || ListKeywords.SUMMED.isIn(column.caption())) {
            return false;
        }
        for (DecimalMark mark : DecimalMark.values()) {
            List<BigDecimal> values =
                    values(rows.stream().map(row -> row.cell(index)), mark).toList();
            BigDecimal sum = values.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
            boolean endsWithSum =
                    sum.signum() > 0
                            && sum.compareTo(values.getLast().multiply(BigDecimal.TWO)) == 0;
            if (isWhole(sum) || (endsWithSum && !rows.getLast().hasAddress())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWhole(BigDecimal sum) {
        return sum.round(new MathContext(3)).toPlainString().matches("100+|1\\.00?");
    }

    /** Years, or whole numbers that mostly differ and come first or have one length. */
    private boolean looksLikeNumbering() {
        boolean areWhole = cells.stream().allMatch(cell -> cell.matches("\\d+"));
        boolean differ = 3 * Set.copyOf(cells).size() >= 2 * cells.size();
        boolean areCodes = haveOneLength(4) && !cells.stream().allMatch(cell -> cell.endsWith("0"));
        return cells.stream().allMatch(DateCell::isDate)
                || (areWhole && differ && (column.index() == 0 || areCodes));
    }

    /** Counts positive values. Shares in only part of a building leave some owners at 0. */
    long positiveCount() {
        return values().filter(value -> value.signum() > 0).count();
    }

    /** The year in its caption, or 0. */
    int year() {
        var years = YEAR.matcher(column.caption()).results();
        return years.mapToInt(year -> Integer.parseInt(year.group())).max().orElse(0);
    }

    private boolean addsUpToAWhole() {
        return cells.size() > 1 && isWhole(values().reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private boolean areBetween(int min, int max) {
        return values().allMatch(value ->
                value.compareTo(BigDecimal.valueOf(min)) >= 0
                        && value.compareTo(BigDecimal.valueOf(max)) <= 0);
    }

    private Stream<BigDecimal> values() {
        return values(cells.stream(), DecimalMark.POINT);
    }

    private static Stream<BigDecimal> values(Stream<String> cells, DecimalMark mark) {
        return cells.flatMap(cell -> NumberCell.of(cell, "").value(mark).stream());
    }
}
