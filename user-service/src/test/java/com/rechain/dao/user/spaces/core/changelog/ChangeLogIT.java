package com.rechain.dao.user.spaces.core.changelog;

import static com.rechain.dao.user.support.FreshReads.fresh;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.nullValue;

import com.rechain.dao.devstack.backing.BackingServices;
import com.rechain.dao.platform.domain.space.SpaceRole;
import com.rechain.dao.platform.http.paging.Cursor;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.user.spaces.members.membership.ProposalRoleGrants;
import com.rechain.dao.user.support.FreshReads;
import com.rechain.dao.user.support.Person;
import com.rechain.dao.user.support.SpaceSettings;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Everyone who sees a space can read who changed which weight, role or rule. */
@QuarkusTest
class ChangeLogIT {
    private static final String SPACE = "/api/v1/spaces/{id}";

    BackingServices backing;

    @Inject ProposalRoleGrants decided;
    @Inject Primary primary;

    private Person owner;
    private Person ada;
    private UUID space;

    @BeforeEach
    void aSpaceWithAMember() {
        owner = Person.create();
        ada = Person.create();
        space = owner.founds("PUBLIC");
        ada.joins(space).then().statusCode(201);
    }

    @Test
    void aWeightIsLoggedWithWhoWhenBeforeAndAfter() {
        put(ada, Map.of("weight", "1250"));
        put(ada, Map.of("weight", "1250"));
        String at = importWeight("5");

        assertThat(lines("")).containsExactly("WEIGHT 1250 5", "WEIGHT 1 1250");
        log("").body("items[0].userId", equalTo(ada.id().toString()))
                .body("items[0].changedBy", equalTo(owner.id().toString()))
                .body("items[0].changedAt", equalTo(at));
    }

    @Test
    void auditorsGetTheWeightsOfTheirPeriodWhateverTheCursor() {
        importWeight("2");
        String from = importWeight("3");
        put(ada, Map.of("role", "AUTHOR"));
        importWeight("4");
        String until = importWeight("5");
        String later = Cursor.encode(Instant.parse(until).plusSeconds(60), UUID.randomUUID());

        for (String cursor : List.of("", "&cursor=" + later)) {
            FreshReads.fresh(RestAssured.given())
                    .header("Dao-Internal-Secret", backing.secrets().value("internal"))
                    .get(
                            "/internal/v1/spaces/"
                                    + space
                                    + "/weight-changes?from="
                                    + from
                                    + "&until="
                                    + until
                                    + cursor)
                    .then()
                    .body("items.after", contains("4", "3"));
        }
    }

    @Test
    void aRoleNamesThePersonOrTheProposalThatGaveIt() {
        UUID proposal = UUID.randomUUID();
        put(ada, Map.of("role", "ADMIN"));
        decided.give(space, ada.id(), SpaceRole.GUARDIAN, proposal);

        assertThat(lines("")).containsExactly("ROLE ADMIN GUARDIAN", "ROLE MEMBER ADMIN");
        log("").body("items.changedBy", contains(null, owner.id().toString()))
                .body("items.proposalId", contains(proposal.toString(), null));
    }

    @Test
    void whatAdminsGiveAndTakeIsLoggedButNotLeaving() {
        Person ben = Person.create();
        owner.puts(space, ben, Map.of("weight", "900")).then().statusCode(201);
        remove(ben);
        ada.asks().post(SPACE + "/leave", space).then().statusCode(204);

        assertThat(lines("")).containsExactly("WEIGHT 900 0", "WEIGHT null 900");
    }

    @Test
    void rulesAreLoggedWithBothVersions() {
        changeRules();
        patch(Map.of("joining", "REQUEST"));

        assertThat(lines("")).containsExactly("JOINING OPEN REQUEST", "RULES 0 1");
        log("?kind=RULES")
                .body("items[0].rules.before.onlyByProposal", equalTo(false))
                .body("items[0].rules.after.onlyByProposal", equalTo(true));
    }

    @Test
    void weightsKeepTheDecimalsOfTheirTime() {
        put(ada, Map.of("weight", "12"));
        patch(Map.of("weightDecimals", 2, "weightUnit", "shares"));
        put(ada, Map.of("weight", "1250"));

        assertThat(lines("")).containsExactly("WEIGHT 1200 1250", "WEIGHT 1 12");
        log("").body("items.weightDecimals", contains(2, 0))
                .body("items.weightUnit", contains("shares", null));
    }

    @Test
    void theLogIsFilteredAndPaged() {
        put(owner, Map.of("weight", "7"));
        put(ada, Map.of("weight", "3"));
        put(ada, Map.of("role", "AUTHOR"));

        assertThat(lines("?kind=ROLE")).containsExactly("ROLE MEMBER AUTHOR");
        assertThat(lines("?userId=" + owner.id())).containsExactly("WEIGHT 1 7");
        String cursor = log("?limit=2").extract().path("nextCursor");
        log("?cursor=" + cursor).body("items.after", contains("7")).body("nextCursor", nullValue());
        fresh().get(SPACE + "/changes?kind=x", space)
                .then()
                .statusCode(400)
                .body("detail", containsString("WEIGHT"));
    }

    @Test
    void theMigrationFindsTheChangesFromBeforeTheLog() throws Exception {
        put(ada, Map.of("weight", "1250"));
        put(ada, Map.of("role", "ADMIN"));
        decided.give(space, ada.id(), SpaceRole.AUTHOR, UUID.randomUUID());
        patch(Map.of("weightDecimals", 2));
        importWeight("5");
        changeRules();
        remove(ada);
        String entries =
                "items.collect { [it.kind, it.userId, it.before, it.after, it.changedBy, it.proposalId] }";
        List<?> logged = log("").extract().path(entries);
        Sql.of("DELETE FROM change_entry WHERE space_id = ?", space).update(primary);

        String migration =
                Files.readString(
                        Path.of("src/main/resources/db/migration/V31__log_earlier_changes.sql"));
        for (String statement : migration.strip().split(";", 0)) {
            // Limited to this space, because other tests read theirs.
            String table = statement.split("\nSELECT ", 0)[1].substring(0, 1);
            Sql.of(statement + " AND " + table + ".space_id = ?", space).update(primary);
        }

        assertThat(logged).hasSize(6).isEqualTo(log("").extract().path(entries));
    }

    private void put(Person member, Map<String, ?> change) {
        owner.puts(space, member, change).then().statusCode(200);
    }

    private void remove(Person member) {
        owner.sends(Map.of("reason", "Moved away."))
                .delete(SPACE + "/members/{user}", space, member.id())
                .then()
                .statusCode(204);
    }

    private String importWeight(String weight) {
        return owner.sends(List.of(Map.of("handle", ada.handle(), "weight", weight)))
                .post(SPACE + "/weights", space)
                .then()
                .statusCode(200)
                .extract()
                .path("effectiveAt");
    }

    private void changeRules() {
        Map<String, Object> settings = SpaceSettings.read(space).path("settings");
        settings.put("onlyByProposal", true);
        SpaceSettings.set(owner, space, "\"0\"", settings).then().statusCode(200);
    }

    private void patch(Map<String, ?> change) {
        String version = fresh().get(SPACE, space).header("ETag");
        owner.sends(change).header("If-Match", version).patch(SPACE, space).then().statusCode(200);
    }

    private ValidatableResponse log(String query) {
        return fresh().get(SPACE + "/changes" + query, space).then().statusCode(200);
    }

    private List<String> lines(String query) {
        return log(query)
                .extract()
                .path("items.collect { it.kind + ' ' + it.before + ' ' + it.after }");
    }
}
