package com.rechain.dao.proposal.proposal.execution;

import static com.rechain.dao.proposal.Fixture.PROPOSAL;
import static com.rechain.dao.proposal.Fixture.as;
import static com.rechain.dao.proposal.Fixture.created;
import static com.rechain.dao.proposal.Fixture.draft;
import static com.rechain.dao.proposal.Fixture.now;
import static com.rechain.dao.proposal.Fixture.publish;
import static com.rechain.dao.proposal.proposal.execution.ExecutionFixture.MANUAL;
import static com.rechain.dao.proposal.proposal.execution.ExecutionFixture.note;
import static com.rechain.dao.proposal.proposal.execution.ExecutionFixture.veto;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.proposal.FakeServiceEvents;
import com.rechain.dao.proposal.proposal.execution.ExecutionService.Claim;
import com.rechain.dao.proposal.proposal.execution.attempt.ActionResult;
import com.rechain.dao.proposal.proposal.execution.attempt.LeasedAction;
import com.rechain.dao.test.fake.FakeSpace;
import com.rechain.dao.test.fake.FakeUserService;
import com.rechain.dao.test.fake.MovableClock;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lease between the transactions of an execution. The scheduler is paused here. */
@QuarkusTest
class LeaseIT {
    private static final Duration LEASE = Duration.ofMinutes(1);

    FakeUserService users;
    @Inject ExecutionService executions;
    @Inject MovableClock clock;
    @Inject Scheduler scheduler;

    @BeforeEach
    void pauseTheScheduler() {
        scheduler.pause();
    }

    @AfterEach
    void resumeSchedulerAndClock() {
        clock.run();
        scheduler.resume();
    }

    @Test
    void anInterruptedInstanceLosesItsLease() {
        FakeSpace space = users.aSpace();
        UUID id = succeeded(space, aRole());
        Instant begun = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.MICROS);
        clock.stopAt(begun);
        Claim first = claimed(id).orElseThrow();
        LeasedAction interrupted = executions.beginNextAction(first).orElseThrow();

        clock.stopAt(interrupted.leasedUntil().minus(1, ChronoUnit.MICROS));
        assertThat(interrupted.leasedUntil()).isEqualTo(begun.plus(LEASE));
        assertThat(claimed(id)).isEmpty();
        clock.stopAt(interrupted.leasedUntil());
        Claim second = claimed(id).orElseThrow();
        LeasedAction again = executions.beginNextAction(second).orElseThrow();
        assertThat(executions.beginNextAction(first)).isEmpty();

        assertThat(again.executionId()).isEqualTo(interrupted.executionId());
        assertThat(again.attempt()).isEqualTo(2);
        assertThat(executions.recordResult(interrupted, new ActionResult.Refused("late")))
                .isEmpty();
        Claim next = executions.recordResult(again, new ActionResult.Done("fine")).orElseThrow();
        assertThat(executions.beginNextAction(next)).isEmpty();
        given().get(PROPOSAL + "/execution", id)
                .then()
                .body("state", equalTo("EXECUTED"))
                .body("actions[0].attempts.result", contains("REFUSED", "DONE"));
    }

    @Test
    void aRunningActionCannotBeStopped() {
        FakeSpace space = users.aSpace();
        UUID guardian = space.aMember("GUARDIAN", 1);
        UUID owner = space.aMember("OWNER", 1);
        UUID id = succeeded(space, aRole());
        Claim claim = claimed(id).orElseThrow();
        LeasedAction leased = executions.beginNextAction(claim).orElseThrow();

        for (String move : List.of("veto", "cancel")) {
            as(guardian)
                    .body(Map.of("reason", "Stop."))
                    .post(PROPOSAL + "/" + move, id)
                    .then()
                    .statusCode(409)
                    .header("Retry-After", equalTo("1"))
                    .body("code", equalTo("execution-under-way"));
        }
        as(owner)
                .post(PROPOSAL + "/execute", id)
                .then()
                .statusCode(409)
                .body("code", equalTo("execution-under-way"));
        given().get(PROPOSAL + "/execution", id)
                .then()
                .body("actions[0].attempts[0].endedAt", nullValue());
        executions.recordResult(leased, new ActionResult.Unsure("away"));

        veto(guardian, id, "Stop.").statusCode(200).body("state", equalTo("VETOED"));
        assertThat(executions.beginNextAction(claim)).isEmpty();
    }

    @Test
    void manualActionsAreNotLeased() {
        FakeSpace space = users.aSpace();
        UUID guardian = space.aMember("GUARDIAN", 1);
        UUID owner = space.aMember("OWNER", 1);
        UUID id = succeeded(space, MANUAL, aRole(), MANUAL);

        assertThat(claimed(id)).isEmpty();
        as(owner)
                .body(note("Signed."))
                .post(PROPOSAL + "/actions/1/done", id)
                .then()
                .statusCode(202);
        LeasedAction role = executions.beginNextAction(claimed(id).orElseThrow()).orElseThrow();
        assertThat(executions.recordResult(role, new ActionResult.Done("fine"))).isEmpty();
        veto(guardian, id, "Stop.").statusCode(200).body("state", equalTo("VETOED"));
    }

    @Test
    void noWebhookIsSentBeforeTheEta() {
        FakeSpace space = users.aSpace();
        space.changeSettings(
                """
                {"proposing":{"role":"MEMBER","actionsRole":"MEMBER","threshold":"0"},"signOffs":{"count":0,"role":"MEMBER"},\
                "timelock":{"challengeSeconds":5,"minDelaySeconds":5,"graceSeconds":60,"vetoRoles":["GUARDIAN"]}}\
                """);
        UUID id = succeeded(space, aRole());
        Instant eta =
                Instant.parse(
                        given().header("Freshness-Token", now())
                                .get(PROPOSAL, id)
                                .path("timelock.eta"));

        clock.stopAt(eta.minus(1, ChronoUnit.MICROS));
        assertThat(claimed(id)).isEmpty();
        clock.stopAt(eta);
        assertThat(claimed(id)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatIsBegunInTimeAndDoneIsExecutedThoughItTookLonger(boolean brokenOff) {
        FakeSpace space = users.aSpace();
        space.changeSettings(
                """
                {"proposing":{"role":"MEMBER","actionsRole":"MEMBER","threshold":"0"},"signOffs":{"count":0,"role":"MEMBER"},\
                "timelock":{"challengeSeconds":0,"minDelaySeconds":0,"graceSeconds":60,"vetoRoles":["GUARDIAN"]}}\
                """);
        UUID id = succeeded(space, aRole());
        Instant expiresAt =
                Instant.parse(
                        given().header("Freshness-Token", now())
                                .get(PROPOSAL, id)
                                .path("timelock.expiresAt"));
        clock.stopAt(expiresAt.minus(1, ChronoUnit.MICROS));
        LeasedAction last = executions.beginNextAction(claimed(id).orElseThrow()).orElseThrow();

        clock.stopAt(expiresAt);
        Claim claim = executions.recordResult(last, new ActionResult.Done("fine")).orElseThrow();
        if (brokenOff) {
            clock.stopAt(claim.leasedUntil());
            assertThat(claimed(id)).isEmpty();
        } else {
            assertThat(executions.beginNextAction(claim)).isEmpty();
        }

        given().get(PROPOSAL + "/execution", id).then().body("state", equalTo("EXECUTED"));
    }

    private Optional<Claim> claimed(UUID id) {
        ExecutionService.DueProposals found = executions.claimDue();
        while (found.count() > 0
                && found.claims().stream().noneMatch(claim -> claim.proposalId().equals(id))) {
            found = executions.claimDue();
        }
        return found.claims().stream().filter(claim -> claim.proposalId().equals(id)).findFirst();
    }

    private static Map<String, Object> aRole() {
        return Map.of("kind", "ROLE", "userId", UUID.randomUUID().toString(), "role", "ADMIN");
    }

    @SafeVarargs
    private UUID succeeded(FakeSpace space, Map<String, Object>... actions) {
        UUID author = space.aMember(5);
        Map<String, Object> draft = draft(space.id());
        draft.put("actions", List.of(actions));
        UUID id = created(author, draft);
        publish(author, id);
        FakeServiceEvents voting = new FakeServiceEvents();
        Instant at = Instant.now().truncatedTo(ChronoUnit.MICROS);
        voting.electorateReady(id, space.id(), at);
        voting.certified(id, space.id(), "SUCCEEDED", at);
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        "SUCCEEDED"
                                .equals(
                                        given().header("Freshness-Token", now())
                                                .get(PROPOSAL, id)
                                                .path("outcome")));
        return id;
    }
}
