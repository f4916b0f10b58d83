package com.rechain.dao.e2e.budget;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.access.ContractRoutes;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.test.folder.DaoRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Checks the requests of meetings against {@code budgets/meetings.txt}. */
@Isolated
class MeetingBudgetIT {
    private static final Pattern ROW = Pattern.compile("(?m)^ *(\\d+) (.+)$");

    private final SoftAssertions checks = new SoftAssertions();

    @Test
    void requestsFromTheDraftToTheArchiveKeepTheirBudgets() throws Exception {
        Map<String, Integer> budgets = budgets();
        Map<String, Work> counted = count();

        List<String> report = new ArrayList<>();
        counted.forEach((name, work) -> {
            int statements = work.statements().size();
            String list =
                    work.statements().stream()
                            .map(statement -> "\n  " + statement)
                            .collect(Collectors.joining());
            report.add(name + ": " + statements + list);
            checks.assertThat(statements)
                    .as("%s%s", name, list)
                    .isBetween(
                            name.startsWith("GET") ? 0 : 1,
                            budgets.getOrDefault(name, Integer.MAX_VALUE));
        });
        Files.write(Path.of("target", "meeting-budgets.txt"), report);
        checks.assertThat(counted).containsOnlyKeys(budgets.keySet());
        checks.assertAll();
    }

    @Test
    void everyRouteOfMeetingsHasABudget() throws IOException {
        List<String> budgeted =
                budgets().keySet().stream().map(name -> name.split("[,?]", 2)[0]).toList();

        assertThat(ContractRoutes.read().keySet())
                .filteredOn(route -> route.matches(".*/(meeting|letter-codes|addressless).*"))
                .isNotEmpty()
                .isSubsetOf(budgeted);
    }

    private Map<String, Work> count() throws Exception {
        Community club = Community.of(4);
        try (WorkCounter counter = new WorkCounter()) {
            MeetingRequests requests = new MeetingRequests(counter, checks);
            BudgetMeeting meeting = new BudgetMeeting(requests, club);
            return requests.split(
                    counter.of(() -> {
                        checks.assertThatCode(meeting::holdInAHall).doesNotThrowAnyException();
                        checks.assertThatCode(meeting::holdByPost).doesNotThrowAnyException();
                    }));
        }
    }

    private static Map<String, Integer> budgets() throws IOException {
        return ROW.matcher(
                        Files.readString(
                                DaoRoot.path()
                                        .resolve("e2e/src/test/resources/budgets/meetings.txt")))
                .results()
                .collect(
                        Collectors.toMap(
                                row -> row.group(2), row -> Integer.valueOf(row.group(1))));
    }
}
