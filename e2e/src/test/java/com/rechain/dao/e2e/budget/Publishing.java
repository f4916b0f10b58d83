package com.rechain.dao.e2e.budget;

import com.rechain.dao.devstack.client.SignedIn;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Writes and publishes a proposal, and finds the work that counts for its budget. */
final class Publishing {
    private Publishing() {}

    /** Returns when all members have their notifications and the mails are being sent. */
    static void run(Club club, WorkCounter counter) {
        SignedIn owner = club.community().owner();
        String id =
                Club.withIdempotencyKey(owner)
                        .post(
                                "/api/v1/proposals",
                                Map.of(
                                        "spaceId",
                                        club.community().spaceId(),
                                        "title",
                                        "Shall we buy a new boat?",
                                        "body",
                                        "The old one leaks, and the yard has made us a good offer.",
                                        "system",
                                        "basic",
                                        "endsAt",
                                        Instant.now().plus(Duration.ofDays(3)).toString()))
                        .orFail()
                        .text("id");
        Club.withIdempotencyKey(owner)
                .post("/api/v1/proposals/" + id + "/publish", Map.of())
                .orFail();
        counter.await("electorate.ready.v1", "DELETE FROM log_queue");
        counter.await("INTO notification", "UPDATE mail SET state");
    }

    /** Leaves out the transactions of mails, which follow after the notifications are stored. */
    static Work withoutMail(Work work) {
        int told =
                work.units()
                        .indexOf(
                                work.only(statement ->
                                                statement.text().contains("INTO notification"))
                                        .units()
                                        .getFirst());
        Predicate<Statement> isLog =
                statement ->
                        statement.text().matches("(?s).*\\blog_(head|queue|entry|node|key)\\b.*");
        // Every instance also looks at the log by the clock.
        Set<String> looks = new HashSet<>();
        List<List<Statement>> units =
                IntStream.range(0, work.units().size())
                        .filter(i ->
                                i <= told
                                        || !work.units().get(i).getFirst().onPrimary()
                                        || work.units().get(i).stream().anyMatch(isLog))
                        .mapToObj(work.units()::get)
                        .filter(unit ->
                                !isLog.test(unit.getFirst())
                                        || !unit.getFirst().begins("SELECT")
                                        || looks.add(unit.getFirst().shape()))
                        .toList();
        return new Work(units, work.redis(), work.calls(), work.threads());
    }
}
