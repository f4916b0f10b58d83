package com.rechain.dao.gateway.proxy.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.gateway.proxy.measure.BrowserReport.ApiCall;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.Outcome;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.ScriptError;
import com.rechain.dao.gateway.proxy.measure.BrowserReport.View;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrowserReportTest {
    private static final View VIEW = new View("/", null, null, null);

    @Test
    void numbersInTheirRangeAreAccepted() {
        View view = new View("/", 60_000, 0, 100.0);

        assertThat(view.largestPaint()).isEqualTo(60_000);
        assertThat(new ApiCall("/api/v1/spaces", Outcome.LOST, 60_000).millis()).isEqualTo(60_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 60_001, Integer.MAX_VALUE})
    void impossibleTimesAreRefused(int millis) {
        assertThatThrownBy(() -> new View("/", millis, null, null))
                .hasMessage("`views.largestPaint`: expected 0 to 60000.");
        assertThatThrownBy(() -> new View("/", null, millis, null))
                .hasMessageStartingWith("`views.interactionDelay`");
        assertThatThrownBy(() -> new ApiCall("/", Outcome.LOST, millis))
                .hasMessageStartingWith("`calls.millis`");
    }

    @ParameterizedTest
    @ValueSource(doubles = {-0.1, 100.1, Double.NaN, Double.POSITIVE_INFINITY})
    void impossibleShiftsAreRefused(double shift) {
        assertThatThrownBy(() -> new View("/", null, null, shift))
                .hasMessage("`views.layoutShift`: expected 0 to 100.");
    }

    @Test
    void namesAreLimited() {
        assertThatThrownBy(() -> new View("x".repeat(201), null, null, null))
                .hasMessageStartingWith("`views.page`");
        assertThatThrownBy(() -> new ScriptError("/", "x".repeat(201), "a.js", 1, 1))
                .hasMessageStartingWith("`errors.kind`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b.js", "a.js\n", "a b.js", "https://example.org"})
    void whatIsNoNameOfAFileIsRefused(String file) {
        assertThatThrownBy(() -> new ScriptError("/", "TypeError", file, 1, 1))
                .hasMessageStartingWith("`errors.file`");
    }

    @Test
    void listsAreLimited() {
        assertThat(new BrowserReport(Collections.nCopies(50, VIEW), List.of(), List.of()).views())
                .hasSize(50);
        assertThatThrownBy(() ->
                        new BrowserReport(Collections.nCopies(51, VIEW), List.of(), List.of()))
                .hasMessage("`views`: expected at most 50.");
    }
}
