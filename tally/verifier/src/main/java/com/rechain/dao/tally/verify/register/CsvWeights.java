package com.rechain.dao.tally.verify.register;

import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses a CSV column of weights, and infers from all rows whether the decimal mark is a point or a
 * comma.
 */
final class CsvWeights {
    private static final Pattern WITH_POINT =
            Pattern.compile("(\\d{1,60}|[1-9]\\d{0,2}([, '’]\\d{3}){1,20})(\\.\\d{1,60})?");

    private CsvWeights() {}

    static List<BigDecimal> parseColumn(List<Csv.Row> rows, int column) throws RegisterException {
        List<BigDecimal> withPoint = new ArrayList<>();
        List<BigDecimal> withComma = new ArrayList<>();
        Csv.Row firstAmbiguous = null;
        for (int at = 0; at < rows.size(); at++) {
            Csv.Row row = rows.get(at);
            String text = toAsciiDigits(row.cell(column));
            if (withPoint.size() == at) {
                read(text).ifPresent(withPoint::add);
            }
            if (withComma.size() == at) {
                read(text.replace('.', '\0').replace(',', '.').replace('\0', ','))
                        .ifPresent(withComma::add);
            }
            if (withPoint.size() <= at && withComma.size() <= at) {
                throw new RegisterException(
                        "Line %d: '%s' is no weight, or has another decimal mark than the lines before. Write a number such as 12 or 12.5, or 0 for a person without a vote."
                                .formatted(row.line(), row.cell(column)));
            }
            if (firstAmbiguous == null
                    && withPoint.size() == withComma.size()
                    && !withPoint.get(at).equals(withComma.get(at))) {
                firstAmbiguous = row;
            }
        }
        if (firstAmbiguous != null && withPoint.size() == withComma.size()) {
            throw new RegisterException(
                    "Line %d: '%s' can be a number with decimals or with thousands. Save the weights without separators of thousands, or with four decimals."
                            .formatted(firstAmbiguous.line(), firstAmbiguous.cell(column)));
        }
        return withPoint.size() == rows.size() ? withPoint : withComma;
    }

    /** Pads three decimals to four, so that they are not read as thousands. */
    static String write(BigDecimal amount) {
        BigDecimal shortest = amount.stripTrailingZeros();
        return shortest.toPlainString() + (shortest.scale() == 3 ? "0" : "");
    }

    private static Optional<BigDecimal> read(String text) {
        return WITH_POINT.matcher(text).matches()
                ? Optional.of(new BigDecimal(text.replaceAll("[^\\d.]", "")).stripTrailingZeros())
                : Optional.empty();
    }

    private static String toAsciiDigits(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .chars()
                .mapToObj(c -> Character.toString(c >= 0x660 && c <= 0x669 ? c - 0x660 + '0' : c))
                .collect(Collectors.joining())
                .replace('\u066B', '.')
                .replace('\u066C', ',');
    }
}
