package com.rechain.dao.platform.http.export;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Computes the column widths of an Excel worksheet from a sample of its rows. */
final class XlsxColumns {
    private static final int MIN_WIDTH = 8;
    private static final int MAX_WIDTH = 70;
    private static final int MARGIN = 3;

    /** From this code point on, most characters are as wide as two digits. */
    private static final int FIRST_WIDE = 0x2E80;

    private final List<Integer> widths = new ArrayList<>();

    void measure(@Nullable Object[] values) {
        for (int i = 0; i < values.length; i++) {
            if (i == widths.size()) {
                widths.add(MIN_WIDTH);
            }
            Object value = values[i];
            if (value != null) {
                int width =
                        XlsxCells.text(value).codePoints().map(c -> c < FIRST_WIDE ? 1 : 2).sum();
                widths.set(i, Math.clamp((long) width + MARGIN, widths.get(i), MAX_WIDTH));
            }
        }
    }

    String xml() {
        if (widths.isEmpty()) {
            return "";
        }
        return IntStream.rangeClosed(1, widths.size())
                .mapToObj(number ->
                        "<col min=\"%1$s\" max=\"%1$s\" width=\"%2$s\" customWidth=\"1\"/>"
                                .formatted(number, widths.get(number - 1)))
                .collect(Collectors.joining("", "<cols>", "</cols>"));
    }
}
