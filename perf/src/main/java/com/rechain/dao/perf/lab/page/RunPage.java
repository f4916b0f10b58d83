package com.rechain.dao.perf.lab.page;

import com.rechain.dao.perf.compare.Difference;
import com.rechain.dao.perf.diagnose.Diagnosis;
import com.rechain.dao.perf.lab.result.BusiestResource;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values that {@code page.html} shows besides the summary of the run.
 *
 * @param before an earlier run of the same test, if there is a comparison
 */
record RunPage(Charts.RunData run, Charts.@Nullable RunData before, Diagnosis diagnosis) {
    record Slow(double second, String step, int status, double millis) {}

    record WorkBar(ServiceTimes.Work work, double percent) {}

    /** The verdicts in two groups: the limits of all load tests, then the goals of this test. */
    public List<List<VerdictBar>> verdicts() {
        return Stream.of("band", "goal")
                .map(kind ->
                        run.summary().verdicts().stream()
                                .filter(verdict -> verdict.kind().equals(kind))
                                .map(VerdictBar::new)
                                .toList())
                .toList();
    }

    public List<Difference> changes() {
        return before == null ? List.of() : run.summary().comparedWith(before.summary()).lines();
    }

    public List<BusiestResource.Share> busiest() {
        BusiestResource first = run.summary().bottleneck();
        return Stream.concat(
                        Stream.of(new BusiestResource.Share(first.resource(), first.percent())),
                        first.others().stream().limit(7))
                .toList();
    }

    public List<Chart> charts() {
        return new Charts(run, before).all();
    }

    public List<WorkBar> work() {
        List<ServiceTimes.Work> all = ServiceTimes.of(run.resources().seen());
        return all.stream()
                .map(one -> new WorkBar(one, 100 * one.total() / all.getFirst().total()))
                .toList();
    }

    public List<Slow> slowest() {
        long begin = run.summary().begin();
        return run.summary().slowest().stream()
                .limit(10)
                .map(one ->
                        new Slow(
                                (one.sentAt() - begin) / 1e3,
                                one.step(),
                                one.status(),
                                one.micros() / 1e3))
                .toList();
    }

    public long due() {
        return Math.round(run.summary().sending().intended());
    }

    public double gigabytes() {
        return run.summary().machine().memoryBytes() / 1e9;
    }
}
