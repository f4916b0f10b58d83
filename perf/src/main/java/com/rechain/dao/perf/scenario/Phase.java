package com.rechain.dao.perf.scenario;

/** A phase of a test, in which the rate changes linearly. Rates are per second. */
public record Phase(int seconds, int from, int to) {

    public double intended() {
        return seconds * (from + to) / 2.0;
    }

    /** The number of requests from {@code begin} to {@code end}, in seconds. */
    double intended(double begin, double end) {
        double first = Math.clamp(begin, 0, seconds);
        double last = Math.clamp(end, 0, seconds);
        return (last - first) * (rateAt(first) + rateAt(last)) / 2;
    }

    private double rateAt(double second) {
        return from + (to - from) * second / seconds;
    }
}
