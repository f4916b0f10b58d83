package com.rechain.dao.perf.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.bench.trial.MaxRateSearch.RateTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaxRateSearchTest {
    private final List<Double> tried = new ArrayList<>();
    private double knee = 1_000;

    private RateTest until() {
        return rate -> {
            tried.add(rate);
            return rate <= knee;
        };
    }

    @Test
    void theFirstRoundStartsWithLargeSteps() {
        MaxRateSearch.Search search = new MaxRateSearch.Search(400);

        double held = search.findHighestRate(until());

        assertThat(held).isBetween(knee / 1.12, knee);
        assertThat(tried).startsWith(400.0, 600.0, 900.0, 1_350.0);
    }

    @Test
    void laterRoundsStartNearTheLastResult() {
        MaxRateSearch.Search search = new MaxRateSearch.Search(100);
        search.findHighestRate(until());
        tried.clear();

        double held = search.findHighestRate(until());

        assertThat(held).isBetween(knee / 1.12, knee);
        assertThat(tried).hasSizeLessThanOrEqualTo(5);
    }

    @Test
    void aLowerRateIsFoundInALaterRound() {
        MaxRateSearch.Search search = new MaxRateSearch.Search(100);
        search.findHighestRate(until());
        knee = 600;

        assertThat(search.findHighestRate(until())).isBetween(knee / 1.26, knee);
    }

    @Test
    void aSingleFailureIsIgnored() {
        MaxRateSearch.Search search = new MaxRateSearch.Search(500);
        search.findHighestRate(until());
        tried.clear();

        double held = search.findHighestRate(rate -> until().holds(rate) && tried.size() > 1);

        assertThat(held).isBetween(knee / 1.12, knee);
    }

    @Test
    void withoutAnyRateHeldTheResultIsZero() {
        knee = 0;

        assertThat(new MaxRateSearch.Search(100).findHighestRate(until())).isZero();
    }
}
