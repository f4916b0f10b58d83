package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.devstack.launch.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * A space with members and open proposals for load tests, created through the public API. All names
 * begin with its slug.
 */
public final class Space {
    /** The password of every account. A platform under load holds no secrets. */
    public static final String PASSWORD = "a password for load only";

    private static final String BODY =
            "Its body has a few sentences, as many proposals do. ".repeat(12);
    private static final Duration OPEN_LIMIT = Duration.ofMinutes(5);
    private static final int THREADS = 4;

    private final ApiClient anonymous;
    private final String slug;
    private final SignedIn owner;
    private final UUID id;

    private Space(ApiClient anonymous, String slug, SignedIn owner, UUID id) {
        this.anonymous = anonymous;
        this.slug = slug;
        this.owner = owner;
        this.id = id;
    }

    /** Creates a public space and its owner. */
    public static Space create(ApiClient anonymous, String slug, String name) {
        SignedIn owner = SignedIn.register(anonymous, slug + "-owner", PASSWORD);
        Map<String, String> wanted =
                Map.of("slug", slug, "name", name, "about", "Load", "visibility", "PUBLIC");
        Reply made = owner.api().post("/api/v1/spaces", wanted).orFail();
        return new Space(anonymous, slug, owner, UUID.fromString(made.text("id")));
    }

    public UUID id() {
        return id;
    }

    public String slug() {
        return slug;
    }

    public SignedIn owner() {
        return owner;
    }

    /** Registers {@code count} members and lets them join. */
    public List<SignedIn> members(int count) {
        return inParallel(
                IntStream.range(0, count)
                        .<Callable<SignedIn>>mapToObj(number -> () -> join(number))
                        .toList());
    }

    /** Lets people join who are registered. */
    public void join(List<SignedIn> people) {
        inParallel(people.stream().<Callable<SignedIn>>map(person -> () -> join(person)).toList());
    }

    /** The handle of the n-th member. */
    public static String handle(String slug, int member) {
        return "%s-m%05d".formatted(slug, member);
    }

    /** The fields that every draft has. */
    public Map<String, Object> draft(String title, String endsAt) {
        return Map.of(
                "spaceId",
                id,
                "title",
                title,
                "body",
                BODY,
                "system",
                "basic",
                "choices",
                List.of("For", "Against", "Abstain"),
                "endsAt",
                endsAt);
    }

    /** Publishes {@code count} proposals and returns when all of them accept votes. */
    public List<UUID> openProposals(
            int count, IntFunction<SignedIn> author, IntFunction<Map<String, Object>> draft) {
        List<UUID> proposals =
                inParallel(
                        IntStream.range(0, count)
                                .<Callable<UUID>>mapToObj(
                                        n -> () -> publish(author.apply(n), draft.apply(n)))
                                .toList());
        for (UUID proposal : proposals) {
            if (!Await.until(OPEN_LIMIT, () -> takesVotes(proposal))) {
                throw new IllegalStateException("proposal %s did not open".formatted(proposal));
            }
        }
        return proposals;
    }

    /** Runs all tasks, four at a time. The results have the order of the tasks. */
    public static <T> List<T> inParallel(List<Callable<T>> tasks) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<T> results = new ArrayList<>();
            for (Future<T> task : threads.invokeAll(tasks)) {
                results.add(task.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw new IllegalStateException("preparing the space failed: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("preparing the space was interrupted", e);
        }
    }

    private SignedIn join(int number) {
        return join(SignedIn.register(anonymous, handle(slug, number), PASSWORD));
    }

    private SignedIn join(SignedIn person) {
        person.api().post("/api/v1/spaces/" + id + "/join", Map.of()).orFail();
        return person;
    }

    private static UUID publish(SignedIn author, Map<String, Object> draft) {
        String id = author.api().post("/api/v1/proposals", draft).orFail().text("id");
        author.api().post("/api/v1/proposals/" + id + "/publish", Map.of()).orFail();
        return UUID.fromString(id);
    }

    private boolean takesVotes(UUID proposal) {
        return anonymous.get("/api/v1/proposals/" + proposal).text("state").equals("ACTIVE")
                && anonymous.get("/api/v1/proposals/" + proposal + "/tally").succeeded();
    }
}
