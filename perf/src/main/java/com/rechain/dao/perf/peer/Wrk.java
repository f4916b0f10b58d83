package com.rechain.dao.perf.peer;

import com.rechain.dao.perf.cli.Programs;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the load generator wrk, which measures the throughput of a saturated target. It is a closed
 * loop, so its latencies are meaningless and are not read.
 */
public final class Wrk {
    private static final Pattern RATE = Pattern.compile("Requests/sec:\\s+([0-9.]+)");
    private static final Pattern REQUESTS = Pattern.compile("(\\d+) requests in");
    private static final Pattern REFUSED = Pattern.compile("Non-2xx or 3xx responses: (\\d+)");
    private static final Pattern BROKEN =
            Pattern.compile(
                    "Socket errors: connect (\\d+), read (\\d+), write (\\d+), timeout (\\d+)");

    private Wrk() {}

    /**
     * The counts that wrk reports.
     *
     * @param failed unsuccessful responses, and requests without a response
     */
    public record Count(double perSecond, long requests, long failed) {

        /**
         * Parses the output of wrk.
         *
         * @throws IllegalArgumentException when the counts are missing
         */
        static Count parse(String printed) {
            Matcher rate = RATE.matcher(printed);
            Matcher requests = REQUESTS.matcher(printed);
            if (!rate.find() || !requests.find()) {
                throw new IllegalArgumentException("wrk reported no counts: " + printed.strip());
            }
            long failed = 0;
            for (Pattern pattern : List.of(REFUSED, BROKEN)) {
                Matcher found = pattern.matcher(printed);
                for (int i = 1; found.find(0) && i <= found.groupCount(); i++) {
                    failed += Long.parseLong(found.group(i));
                }
            }
            return new Count(
                    Double.parseDouble(rate.group(1)), Long.parseLong(requests.group(1)), failed);
        }
    }

    /** Keeps {@code connections} busy from one thread on one core. */
    public static Count run(URI target, int connections, Duration duration, int core)
            throws IOException, MissingToolException {
        return Count.parse(
                Programs.run(
                        ExternalProgram.TASKSET.require(),
                        "-c",
                        core,
                        ExternalProgram.WRK.require(),
                        "-t1",
                        "-c" + connections,
                        "-d" + duration.toSeconds() + "s",
                        target));
    }
}
