package com.rechain.dao.e2e.access;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.e2e.access.AccessTable.Area;
import com.rechain.dao.e2e.access.AccessTable.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Sends the requests of a table as everyone, and collects the answers that differ from it. */
final class RoleCheck {
    /** More than these do not help to find the cause. */
    private static final int MAX_DIFFERENCES = 20;

    /** How long replicas and caches may take to show what another person has just written. */
    private static final Duration UNTIL_SEEN = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Conflicts that are about the person, not about the state of things. */
    private static final Set<String> PERSONAL_CONFLICTS =
            Set.of(
                    "already-member",
                    "joining-by-invitation",
                    "joining-by-request",
                    "user-banned",
                    "withdrawal-not-allowed");

    private final Area area;
    private final Map<String, SampleRequest> requests;
    private final Map<String, Boolean> needsToken;
    private final RoleSpace space;
    private final Targets targets;
    private final List<String> differences = new ArrayList<>();

    /**
     * @param requests by the row that they try
     * @param needsToken whether a route needs an access token
     */
    RoleCheck(
            Area area,
            Map<String, SampleRequest> requests,
            Map<String, Boolean> needsToken,
            Targets targets) {
        this.area = area;
        this.requests = requests;
        this.needsToken = needsToken;
        this.space = targets.space();
        this.targets = targets;
    }

    /**
     * A request to send.
     *
     * @param scope that of the program which sends it; {@link ProgramScope#NONE} for people
     * @param own whether it is about something of the caller, and not of a neighbour
     * @param refusals the statuses that are right for a refusal; none if it must be allowed
     */
    private record Attempt(
            Row row,
            SampleRequest request,
            Role role,
            ProgramScope scope,
            boolean own,
            Set<Integer> refusals) {
        boolean mustBeAllowed() {
            return refusals.isEmpty();
        }

        boolean isAnsweredBy(Reply reply) {
            return mustBeAllowed() ? request.isAllowedBy(reply) : isRefusedBy(reply);
        }

        /** Only a refusal is sent again: what was wrongly allowed once has leaked. */
        boolean awaitsItsTarget(Reply reply) {
            return !isAnsweredBy(reply) && Set.of(401, 403, 404).contains(reply.status());
        }

        private boolean isRefusedBy(Reply reply) {
            return refusals.contains(reply.status())
                    && (reply.status() != 409 || PERSONAL_CONFLICTS.contains(reply.text("code")));
        }

        @Override
        public String toString() {
            String who = scope == ProgramScope.NONE ? role.heading() : "program with " + scope;
            return "%s as %s%s"
                    .formatted(row.route(), who, own ? ", about something of their own" : "");
        }
    }

    /** The answers that differ from the table; empty if it is right. */
    List<String> differences() {
        for (Row row : area.rows()) {
            SampleRequest request = requests.get(SampleRequest.row(area.title(), row.route()));
            for (Role role : Role.values()) {
                asPerson(row, request, role);
            }
            asProgram(row, request);
            row.offices()
                    .forEach((office, right) ->
                            inOffice(row, request.inTheMeeting(), office, right));
        }
        return differences;
    }

    private void asPerson(Row row, SampleRequest request, Role role) {
        Right right = row.of(role);
        Set<Integer> refusals = refusals(row, role);
        if (right == Right.OWN || request.isAboutWorkOf(role, row)) {
            Set<Integer> own = right == Right.NO ? refusals : Set.of();
            send(new Attempt(row, request, role, ProgramScope.NONE, true, own));
        }
        Set<Integer> others = right == Right.YES ? Set.of() : refusals;
        send(new Attempt(row, request, role, ProgramScope.NONE, false, others));
    }

    private void inOffice(Row row, SampleRequest request, String office, Right right) {
        Person caller = space.meeting().offices().get(office);
        for (Person owner :
                right == Right.OWN
                        ? List.of(caller, space.cast().neighbour())
                        : List.of(space.cast().neighbour())) {
            boolean own = owner.equals(caller);
            Attempt attempt =
                    new Attempt(
                            row,
                            request,
                            Role.MEMBER,
                            ProgramScope.NONE,
                            own,
                            own || right == Right.YES ? Set.of() : Set.of(403));
            Reply reply = send(attempt, caller, owner);
            if (!attempt.isAnsweredBy(reply)) {
                differences.add(
                        "%s (%s: %s) was answered %d %s"
                                .formatted(attempt, office, right, reply.status(), reply.body()));
            }
        }
    }

    private void asProgram(Row row, SampleRequest request) {
        Role role = row.isForOperators() ? Role.OPERATOR : Role.OWNER;
        Right right = row.of(role);
        boolean own = right == Right.OWN;
        row.program()
                .tooLittle()
                .ifPresent(scope -> send(new Attempt(row, request, role, scope, own, Set.of(403))));
        if (row.program() != ProgramScope.NONE) {
            Set<Integer> refusals = right == Right.NO ? refusals(row, role) : Set.of();
            send(new Attempt(row, request, role, row.program(), own, refusals));
        }
    }

    private Set<Integer> refusals(Row row, Role role) {
        if (role == Role.ANONYMOUS) {
            return Set.of(needsToken.getOrDefault(row.route(), false) ? 401 : 404);
        }
        // What people may not see does not exist for them.
        return area.isComplete() ? Set.of(403, 404, 409) : Set.of(404);
    }

    private void send(Attempt attempt) {
        if (differences.size() >= MAX_DIFFERENCES) {
            return;
        }
        try {
            compare(attempt);
        } catch (RuntimeException e) {
            differences.add(attempt + " could not be tried: " + e);
        }
    }

    private void compare(Attempt attempt) {
        SampleRequest request = attempt.request();
        Person person =
                request.needsNewPerson() && attempt.mustBeAllowed()
                        ? space.another(attempt.role())
                        : space.cast().as(attempt.role());
        Person owner = attempt.own() ? person : space.cast().neighbour();
        Reply reply = send(attempt, caller(person, attempt.scope()), owner);
        if (!attempt.isAnsweredBy(reply)) {
            String right = attempt.mustBeAllowed() ? "allowed" : "refused";
            differences.add(
                    "%s must be %s, but the answer was %d %s"
                            .formatted(attempt, right, reply.status(), reply.body()));
        }
        if (request.isChange() && request.isAllowedBy(reply)) {
            targets.forget(request, owner);
        }
    }

    private Person caller(Person person, ProgramScope scope) {
        if (scope == ProgramScope.NONE) {
            return person;
        }
        return person.equals(space.cast().owner())
                ? space.cast().programs().get(scope)
                : person.program(scope);
    }

    private Reply send(Attempt attempt, Person caller, Person owner) {
        Instant end = Instant.now().plus(UNTIL_SEEN);
        Reply reply = sendOnce(attempt.request(), caller, owner);
        while (attempt.awaitsItsTarget(reply) && Instant.now().isBefore(end)) {
            LockSupport.parkNanos(PAUSE.toNanos());
            reply = sendOnce(attempt.request(), caller, owner);
        }
        return reply;
    }

    private Reply sendOnce(SampleRequest request, Person caller, Person owner) {
        ApiClient api = caller.api().with("X-Requested-With", "test");
        if (request.needsCookies()) {
            api = api.with("Cookie", targets.fill("{cookies}", request, owner));
        }
        String path = Person.path(targets.fill(request.uri(), request, owner));
        if (!request.isChange()) {
            return api.get(path);
        }
        String body = targets.fill(request.body(), request, owner);
        if (!body.isEmpty() && !body.startsWith("{") && !body.startsWith("[")) {
            api = api.with("Content-Type", "text/csv");
        }
        return api.with("If-Match", "*").send(request.method(), path, body.isEmpty() ? null : body);
    }
}
