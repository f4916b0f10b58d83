package com.rechain.dao.perf.bench.suite.visit;

import com.rechain.dao.perf.bench.suite.visit.VisitScript.Line;
import com.rechain.dao.perf.capacity.VisitCost;
import com.rechain.dao.perf.load.OpenLoop;
import com.rechain.dao.perf.load.PlannedRequest;
import com.rechain.dao.perf.load.Response;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Simulates page views, and times each from its first request to its last response. */
final class PageViews {

    static final List<String> PAGES = List.of("start", "space", "proposal", "result");

    /** The app is reloaded after this many pages: ten minutes, an access token's lifetime. */
    private static final int PAGES_PER_TAB = 20;

    private static final int VOTES_PER_COMMENT = 25;
    private static final Pattern CODE = Pattern.compile("\"(?:code\":|missing\":\\[)\"([\\w-]+)");

    private final List<BrowsingMember> people;
    private final VisitScript script;
    private final OpenLoop generator;
    private final VisitStatistics outcomes;
    private boolean repeats;

    PageViews(
            List<BrowsingMember> people,
            VisitScript script,
            OpenLoop generator,
            VisitStatistics outcomes) {
        this.people = people;
        this.script = script;
        this.generator = generator;
        this.outcomes = outcomes;
    }

    /** The pages per second that this many people open. */
    static double rate(int people) {
        return (double) people / VisitCost.PAUSE.toSeconds();
    }

    /** Retries requests that get a 503 until they succeed, as the web app does. */
    void repeatRefusals() {
        repeats = true;
    }

    /** Starts the n-th page view and returns a request to send. Responses trigger the rest. */
    PlannedRequest page(long n) {
        int number = (int) (n % people.size());
        BrowsingMember person = people.get(number);
        Visitors.VisitedSpace space = person.space();
        // Offset each person, so that they are at different pages of the visit.
        long position = person.openPage() + number + number / PAGES_PER_TAB;
        String page = PAGES.get((int) (position % PAGES.size()));
        List<UUID> votes = page.equals("result") ? space.closed() : space.open();
        BrowserRequests requests =
                new BrowserRequests(
                        person,
                        space,
                        votes.get(ThreadLocalRandom.current().nextInt(votes.size())),
                        page.equals("start") ? space.onStartPage() : space.listed());
        List<String> steps = page.equals("proposal") ? withVote(page) : List.of(page);
        return new Step(steps, requests, position % PAGES_PER_TAB < PAGES.size()).begin();
    }

    /** Like {@link #page}, for person {@code n}, who opens a link from a mail and votes. */
    PlannedRequest fromMail(long n, Visitors.VisitedSpace space, UUID proposal) {
        BrowserRequests requests =
                new BrowserRequests(people.get((int) n), space, proposal, List.of());
        return new Step(withVote("mail"), requests, true).begin();
    }

    private static List<String> withVote(String page) {
        return ThreadLocalRandom.current().nextInt(VOTES_PER_COMMENT) == 0
                ? List.of(page, "vote", "comment")
                : List.of(page, "vote");
    }

    private static Duration retryAfter(Response refusal) {
        String seconds = refusal.header("Retry-After");
        return Duration.ofSeconds(seconds.isEmpty() ? 1 : Long.parseLong(seconds));
    }

    private static String codeOf(Response response) {
        Matcher code = CODE.matcher(response.body());
        return code.find() ? " " + code.group(1) : "";
    }

    /** The response's status, or 503 if it is a page with a missing part. */
    private static int statusOf(Response response) {
        String body = response.body();
        boolean lacksAPart = body.endsWith("\"]}") && body.contains("\"missing\":[\"");
        return lacksAPart ? VisitStatistics.UNAVAILABLE : response.status();
    }

    /** Runs the first of a person's remaining steps, and starts the next if it succeeds. */
    private final class Step {
        private final List<String> steps;
        private final BrowserRequests requests;
        private final boolean isNewTab;
        private final Deque<List<Line>> waves;
        private final long began = System.nanoTime();
        private int unanswered;
        private boolean hasFailed;

        Step(List<String> steps, BrowserRequests requests, boolean isNewTab) {
            this.steps = steps;
            this.requests = requests;
            this.isNewTab = isNewTab;
            waves = new ArrayDeque<>(script.waves(steps.getFirst(), isNewTab));
        }

        /** Sends the next wave, but returns its last request for the caller to send. */
        PlannedRequest begin() {
            List<Line> wave = waves.removeFirst();
            unanswered = wave.size();
            wave.subList(0, wave.size() - 1).forEach(line -> generator.sendExtra(request(line)));
            return request(wave.getLast());
        }

        private PlannedRequest request(Line line) {
            long sent = System.nanoTime();
            return requests.of(
                    line,
                    response -> {
                        if (statusOf(response) == VisitStatistics.UNAVAILABLE && repeats) {
                            outcomes.repeated(line.route() + codeOf(response));
                            generator.sendExtraAfter(retryAfter(response), request(line));
                        } else {
                            onResponse(line, response, sent);
                        }
                    });
        }

        private void onResponse(Line line, Response response, long sent) {
            int status = statusOf(response);
            if (status / 100 != 2) {
                outcomes.countError(
                        status, line.route() + codeOf(response), System.nanoTime() - sent);
                hasFailed = true;
            }
            if (--unanswered > 0) {
                return;
            }
            if (hasFailed) {
                outcomes.failed(steps.getFirst());
                return;
            }
            if (!waves.isEmpty()) {
                generator.sendExtra(begin());
                return;
            }
            outcomes.served(steps.getFirst(), System.nanoTime() - began);
            if (steps.size() > 1) {
                generator.sendExtra(
                        new Step(steps.subList(1, steps.size()), requests, isNewTab).begin());
            }
        }
    }
}
