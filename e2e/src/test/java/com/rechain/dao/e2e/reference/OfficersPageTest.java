package com.rechain.dao.e2e.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.access.ContractRoutes;
import com.rechain.dao.e2e.released.ProjectFiles;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/officers.md} has every route that writes to a meeting, its votes or its register,
 * unless the route is listed as having no effect on an outcome.
 */
class OfficersPageTest {
    private static final String WITHOUT_EFFECT =
            "e2e/src/test/resources/access/routes-without-effect-on-meetings.txt";
    private static final Pattern NAMED = Pattern.compile("`((?:POST|PUT|PATCH|DELETE) /[^`]*)`");

    /** The page leaves out the beginning of a path that is below a meeting or a space. */
    private static final Pattern BEGINNING =
            Pattern.compile(" /(meetings/\\{id}|spaces/\\{(idOrSlug|spaceId)})(?=/)");

    private static final Pattern TOUCHES_A_MEETING =
            Pattern.compile(
                    "(?!GET)\\w+ /(.*(meeting|letter-codes).*|(proposals/\\{id}|spaces/\\{\\w+}).*)");

    private final List<String> named = Stream.concat(onThePage(), withoutEffect()).toList();

    @Test
    void everyWritingRouteIsListed() {
        assertThat(ContractRoutes.read().keySet())
                .filteredOn(TOUCHES_A_MEETING.asMatchPredicate())
                .map(OfficersPageTest::shortened)
                .as(
                        "say in docs/officers.md what these can change, who must agree, and what shows it")
                .isNotEmpty()
                .isSubsetOf(named);
    }

    @Test
    void everyListedRouteExists() {
        assertThat(named)
                .isSubsetOf(
                        ContractRoutes.read().keySet().stream()
                                .map(OfficersPageTest::shortened)
                                .toList());
    }

    private static Stream<String> onThePage() {
        return NAMED.matcher(ProjectFiles.text(ProjectFiles.ROOT.resolve("docs/officers.md")))
                .results()
                .map(route -> route.group(1));
    }

    private static Stream<String> withoutEffect() {
        return ProjectFiles.text(ProjectFiles.ROOT.resolve(WITHOUT_EFFECT))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"));
    }

    private static String shortened(String route) {
        return BEGINNING.matcher(route).replaceFirst(" ");
    }
}
