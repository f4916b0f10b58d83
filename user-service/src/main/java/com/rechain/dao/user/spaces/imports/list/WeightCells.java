package com.rechain.dao.user.spaces.imports.list;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.user.spaces.imports.list.cell.DecimalMark;
import com.rechain.dao.user.spaces.imports.list.cell.Fractions;
import com.rechain.dao.user.spaces.imports.list.cell.NumberCell;
import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses the weight column of an uploaded member list. It compares the cells to decide whether
 * 1.250 has decimals and whether 125/1000 means 125.
 */
final class WeightCells {
    /** A weight with more decimals was probably computed. */
    private static final int MAX_TYPED_DECIMALS = 4;

    private final Map<Row, NumberCell> numbers = new IdentityHashMap<>();
    private final int column;
    private final List<Row> rows;
    private final String unit;
    private final String commonUnit;
    private final int decimals;
    private final Map<String, BigInteger> numerators;
    private @Nullable DecimalMark decimalMark;
    private boolean isRounded;

    /** {@code column} is -1 if the list has no weights. */
    WeightCells(int column, List<Row> rows, WeightScale of) {
        this.column = column;
        this.rows = rows;
        unit = Objects.toString(of.unit(), "");
        decimals = of.decimals();
        List<String> cells =
                rows.stream().map(row -> row.cell(column)).filter(cell -> !cell.isEmpty()).toList();
        commonUnit = NumberCell.commonUnit(cells);
        numerators = Fractions.numerators(cells);
    }

    /** Adds questions about ambiguous numbers. Returns false if an answer is needed first. */
    boolean resolveFormat(PeopleList list) {
        List<DecimalMark> seen =
                rows.stream().flatMap(row -> number(row).onlyMark().stream()).distinct().toList();
        decimalMark = list.options().decimalMark();
        decimalMark = decimalMark == null && seen.size() == 1 ? seen.getFirst() : decimalMark;
        Row doubtful =
                rows.stream().filter(row -> number(row).isAmbiguous()).findFirst().orElse(null);
        if (decimalMark == null && doubtful != null) {
            // Semicolon CSV implies a decimal comma. Otherwise assume a thousands separator.
            DecimalMark best =
                    list.file().separator() == ';' || doubtful.cell(column).contains(".")
                            ? DecimalMark.COMMA
                            : DecimalMark.POINT;
            decimalMark = list.options().guess() ? best : null;
            String place = list.file().format().place(doubtful.number());
            Question asked =
                    ListImportPrompts.decimalMark(place, doubtful.cell(column), number(doubtful));
            list.ask(asked.withAnswers(best, decimalMark));
            if (decimalMark == null) {
                return false;
            }
        }
        isRounded = Objects.requireNonNullElseGet(list.options().rounded(), () -> askToRound(list));
        return true;
    }

    private boolean askToRound(PeopleList list) {
        Row computed = rows.stream().filter(this::isComputed).findFirst().orElse(null);
        if (computed == null) {
            return false;
        }
        BigDecimal exact = exact(computed).orElseThrow();
        boolean best =
                computed.numericColumns().get(column)
                        && rows.stream().noneMatch(this::roundsToZero);
        boolean taken = best && list.options().guess();
        String place = list.file().format().place(computed.number());
        list.ask(
                ListImportPrompts.rounded(place, exact, rounded(computed, exact))
                        .withAnswers(best, taken));
        return taken;
    }

    private boolean isComputed(Row row) {
        BigDecimal value = exact(row).orElse(BigDecimal.ZERO);
        return value.scale() > Math.max(decimals, MAX_TYPED_DECIMALS)
                && value.compareTo(rounded(row, value)) != 0;
    }

    private boolean roundsToZero(Row row) {
        return exact(row)
                .filter(value -> rounded(row, value).signum() < value.signum())
                .isPresent();
    }

    private NumberCell number(Row row) {
        return numbers.computeIfAbsent(row, this::parse);
    }

    private NumberCell parse(Row row) {
        String cell = row.cell(column);
        if (numerators.containsKey(cell)) {
            return NumberCell.exactly(new BigDecimal(numerators.get(cell)));
        }
        NumberCell plain =
                column >= 0 && row.numericColumns().get(column)
                        ? NumberCell.exactly(new BigDecimal(cell))
                        : NumberCell.of(cell, unit);
        if (!plain.isPresent()) {
            return NumberCell.of(cell, commonUnit);
        }
        // In a column of fractions such as 1/2, a plain 1 is ambiguous and is rejected.
        return commonUnit.startsWith("/") && !cell.equals("0") ? NumberCell.of("", "") : plain;
    }

    /** Whether the row's weight is a fraction, or should be one. */
    boolean isFraction(Row row) {
        return commonUnit.startsWith("/") || NumberCell.unit(row.cell(column)).startsWith("/");
    }

    private Optional<BigDecimal> exact(Row row) {
        return number(row)
                .value(Objects.requireNonNullElse(decimalMark, DecimalMark.POINT))
                .map(BigDecimal::stripTrailingZeros);
    }

    private BigDecimal rounded(Row row, BigDecimal value) {
        int shown = row.style(column).decimals();
        int scale = shown < 0 || shown > 2 * MAX_TYPED_DECIMALS ? MAX_TYPED_DECIMALS : shown;
        return value.setScale(scale, RoundingMode.HALF_UP).stripTrailingZeros();
    }

    /** The weight in a row, without zeros at the end; empty if it has none that can be stored. */
    Optional<BigDecimal> amount(Row row) {
        return exact(row)
                .map(value -> isRounded ? rounded(row, value) : value)
                .filter(value -> fits(value, decimals));
    }

    static boolean fits(BigDecimal value, int decimals) {
        return value.scale() <= WeightScale.MAX_DECIMALS
                && value.precision() - value.scale() + Math.max(decimals, value.scale())
                        <= WeightScale.MAX_DIGITS;
    }
}
