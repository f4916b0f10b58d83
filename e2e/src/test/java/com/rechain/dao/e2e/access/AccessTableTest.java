package com.rechain.dao.e2e.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.e2e.access.AccessTable.Area;
import com.rechain.dao.e2e.access.AccessTable.Row;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code access/routes.txt} is complete. If this test fails, a route was added or removed: {@code
 * docs/contributing/route.md} says what to do.
 */
class AccessTableTest {
    private static final String HEADER =
            "| route | anonymous | stranger | invited | member | removed | banned | author |"
                    + " moderator | admin | guardian | owner | program |";

    private final List<Area> areas = AccessTable.read();
    private final Map<String, Boolean> contracts = ContractRoutes.read();

    @Test
    void everyRouteHasOneRow() {
        assertThat(rows(Area::isComplete).map(Row::route))
                .containsExactlyInAnyOrderElementsOf(contracts.keySet());
    }

    @Test
    void theOtherTablesAreAboutRoutesToo() {
        assertThat(rows(area -> !area.isComplete()).map(Row::route))
                .isNotEmpty()
                .isSubsetOf(contracts.keySet());
    }

    @Test
    void anonymousCallersMayUseTheRoutesThatNeedNoToken() {
        assertThat(
                        rows(Area::isComplete)
                                .filter(row -> row.of(Role.ANONYMOUS) == Right.YES)
                                .map(Row::route))
                .containsExactlyInAnyOrderElementsOf(
                        contracts.keySet().stream()
                                .filter(route -> !contracts.get(route))
                                .toList());
    }

    @Test
    void everyRowHasOneRequest() {
        assertThat(SampleRequest.read().stream().map(SampleRequest::row))
                .containsExactlyInAnyOrderElementsOf(
                        areas.stream()
                                .flatMap(area ->
                                        area.rows().stream()
                                                .map(row ->
                                                        SampleRequest.row(
                                                                area.title(), row.route())))
                                .toList());
    }

    @Test
    void requestsNameTargetsThatExist() {
        Stream<String> names =
                SampleRequest.read().stream()
                        .flatMap(SampleRequest::texts)
                        .flatMap(text -> Targets.NAMED.matcher(text).results())
                        .map(named -> named.group(1));

        assertThat(names)
                .allSatisfy(name ->
                        assertThatCode(() -> Target.named(name)).doesNotThrowAnyException());
    }

    @Test
    void aTableWithoutAColumnIsRefused() {
        List<String> page = List.of("### Votes", HEADER.replace(" banned |", ""));

        assertThatThrownBy(() -> AccessTable.read(page))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Votes");
    }

    @Test
    void aRowWithoutACellIsRefused() {
        List<String> page = List.of(HEADER, "| `GET /x` | yes | - |");

        assertThatThrownBy(() -> AccessTable.read(page))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("GET /x");
    }

    @Test
    void operatorsAreStrangersToASpace() {
        List<String> page =
                List.of(
                        HEADER,
                        "| `GET /x` | - | own |" + " yes |".repeat(10),
                        "| `GET /y` | yes | - |" + " yes |".repeat(10));

        assertThat(AccessTable.read(page).getFirst().rows())
                .extracting(row -> row.of(Role.OPERATOR))
                .containsExactly(Right.OWN, Right.NO);
    }

    @Test
    void operatorsMayRemoveAllFiles() {
        List<String> page = List.of(HEADER, "| `DELETE /uploads/{id}` |" + " - |".repeat(12));

        assertThat(AccessTable.read(page).getFirst().rows())
                .extracting(row -> row.of(Role.OPERATOR))
                .containsExactly(Right.YES);
    }

    @Test
    void routesForOperatorsAreForNoOneElse() {
        List<String> page = List.of("| route | operator |", "| `GET /x` | yes |");

        Row row = AccessTable.read(page).getFirst().rows().getFirst();

        assertThat(Stream.of(Role.values()).filter(role -> row.of(role) != Right.NO))
                .containsExactly(Role.OPERATOR);
        assertThat(row.isForOperators()).isTrue();
        assertThat(row.program()).isEqualTo(ProgramScope.NONE);
    }

    @Test
    void anUnknownWordIsRefused() {
        List<String> page = List.of(HEADER, "| `GET /x` |" + " maybe |".repeat(12));

        assertThatThrownBy(() -> AccessTable.read(page))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("maybe");
    }

    private Stream<Row> rows(Predicate<Area> which) {
        return areas.stream().filter(which).flatMap(area -> area.rows().stream());
    }
}
