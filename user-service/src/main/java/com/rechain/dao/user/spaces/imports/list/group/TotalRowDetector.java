package com.rechain.dao.user.spaces.imports.list.group;

import com.rechain.dao.user.spaces.imports.list.file.Row;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Detects total rows in an uploaded member list: rows whose weight is the sum of the whole list, of
 * a group since the last heading or sum, or of all pages so far. A sum may also be above its rows.
 * Detects rows with counts and averages ("figures") too.
 */
public final class TotalRowDetector {
    private static final BigDecimal MIN_RATIO = new BigDecimal("0.9");

    private final Map<Row, BigDecimal> amounts;
    private final Predicate<Row> mayBeSum;
    private final BitSet sumRows = new BitSet();
    private final BitSet figures = new BitSet();
    private final List<Row> weighted;
    private final List<BigDecimal> parts;
    private final BigDecimal sumOfParts;
    private final BigDecimal sumOfAll;
    private final BigDecimal largest;
    private final boolean coverAll;

    /** A total may add up only the {@code used} rows, or {@code all} of them. */
    public TotalRowDetector(
            List<Row> used, List<Row> all, Map<Row, BigDecimal> amounts, Predicate<Row> mayBeSum) {
        this.amounts = amounts;
        this.mayBeSum = mayBeSum;
        coverAll =
                Stream.of(used, all, used.reversed(), all.reversed())
                        .anyMatch(rows -> scan(rows, 1) || scan(rows, 2));
        if (!coverAll) {
            scan(used, 2);
        }
        weighted = used.stream().filter(amounts::containsKey).toList();
        parts = weighted.stream().filter(row -> !isSumRow(row)).map(this::amount).toList();
        sumOfParts = parts.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        sumOfAll = weighted.stream().map(this::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        largest = parts.stream().reduce(BigDecimal.ZERO, BigDecimal::max);
        List.of(used, used.reversed()).forEach(this::scanFigures);
    }

    private void scanFigures(List<Row> rows) {
        Map<BigDecimal, Integer> times = new TreeMap<>();
        parts.forEach(part -> times.merge(part, 1, Integer::sum));
        List<BigDecimal> totals = new ArrayList<>(List.of(BigDecimal.ZERO));
        int start = 0;
        for (Row row : rows) {
            // In mid-list, ignore a weight that other rows have too: it matches by chance.
            boolean standsOut = times.getOrDefault(amount(row), 0) == 1;
            if ((standsOut || totals.size() == parts.size())
                    && mayBeSum.test(row)
                    && (isCountOrMean(row, totals, 0) || isCountOrMean(row, totals, start))) {
                figures.set(row.index());
            } else if (amounts.containsKey(row) && !isSumRow(row)) {
                totals.add(totals.getLast().add(amount(row)));
                continue;
            }
            start = totals.size() - 1;
        }
    }

    private boolean isCountOrMean(Row row, List<BigDecimal> totals, int start) {
        BigDecimal own = amount(row);
        BigDecimal count = BigDecimal.valueOf(totals.size() - 1L - start);
        BigDecimal sum = totals.getLast().subtract(totals.get(start));
        int scale = Math.max(own.scale(), own.compareTo(BigDecimal.TEN) < 0 ? 1 : 0);
        BigDecimal mean = sum.divide(count.max(BigDecimal.ONE), scale, RoundingMode.HALF_UP);
        boolean isMean = own.compareTo(mean) == 0 && own.compareTo(largest) < 0;
        return count.intValue() > 1 && (isMean || own.compareTo(count) == 0);
    }

    /** Whether a row's weight is the count or average of a group, or of all rows above or below. */
    public boolean isCountOrAverage(Row row) {
        return figures.get(row.index());
    }

    /** Marks the rows that are sums of enough others. Returns whether the rows end with one. */
    private boolean scan(List<Row> rows, int minRows) {
        sumRows.clear();
        // Possible group starts: maps the running total to the number of rows so far.
        Map<BigDecimal, Integer> starts = new TreeMap<>(Map.of(BigDecimal.ZERO, 0));
        BigDecimal total = BigDecimal.ZERO;
        int count = 0;
        int longest = 0;
        boolean isSum = false;
        for (Row row : rows) {
            BigDecimal amount = amount(row);
            if (amount.signum() > 0) {
                int length = count - starts.getOrDefault(total.subtract(amount), count);
                isSum = length >= minRows && mayBeSum.test(row);
                sumRows.set(row.index(), isSum);
                longest = Math.max(longest, isSum ? length : 0);
                total = isSum ? total : total.add(amount);
                count += isSum ? 0 : 1;
            }
            // The first row may be the total of all groups.
            if (isSum || !amounts.containsKey(row) || (count == 1 && mayBeSum.test(row))) {
                starts.put(total, count);
            }
        }
        return isSum && longest > 1;
    }

    public boolean isSumRow(Row row) {
        return sumRows.get(row.index());
    }

    /** Whether a row is at least 90% of all others, as a rounded or outdated total is. */
    public boolean isNearlySumOfOthers(Row row) {
        return parts.size() > 2
                && amount(row).signum() > 0
                && isNearly(amount(row), sumOfParts.subtract(amount(row)));
    }

    /** Whether a row is probably a real total, not a coincidence like a 2 below 1 and 1. */
    public boolean isLikelyTotal(Row row) {
        return isSumRow(row)
                ? coverAll || amount(row).compareTo(largest) > 0
                : isNearlySumOfOthers(row)
                        && isNearly(sumOfAll.subtract(amount(row)), amount(row))
                        && (row.equals(weighted.getFirst()) || row.equals(weighted.getLast()));
    }

    private static boolean isNearly(BigDecimal amount, BigDecimal least) {
        return amount.compareTo(least.multiply(MIN_RATIO)) >= 0;
    }

    private BigDecimal amount(Row row) {
        return amounts.getOrDefault(row, BigDecimal.ZERO);
    }
}
