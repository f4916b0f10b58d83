package com.rechain.dao.perf.scenario;

import java.util.Map;

/** The mix of reads: the weight of each kind, and the Zipf exponent for choosing proposals. */
public record ReadMix(Map<String, Integer> mix, double zipf, int pageSize) {
    public ReadMix {
        mix = Map.copyOf(mix);
    }
}
