package com.rechain.dao.e2e.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.devstack.launch.Parallel;
import com.rechain.dao.e2e.access.AccessTable.Area;
import com.rechain.dao.e2e.access.AccessTable.Row;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.test.fake.HttpStub;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** Everyone may use the routes that {@code access/routes.txt} allows them, and no others. */
@DisabledIfSystemProperty(
        named = "dao.platform",
        matches = "compose|cluster",
        disabledReason = "the test reads mails and receives webhooks on this machine")
class AccessIT {
    private final List<Area> areas = AccessTable.read();
    private final Map<String, SampleRequest> requests = SampleRequest.byRow();
    private final Map<String, Boolean> needsToken = ContractRoutes.read();

    @Test
    void everyoneMayDoWhatTheTableSays() {
        try (HttpStub receiver =
                HttpStub.start(e -> HttpStub.answer(e, 200, "text/plain", "thanks"))) {
            Cast cast = Cast.gather();
            List<Targets> spaces =
                    Parallel.map(
                            List.of("PUBLIC", "PRIVATE"),
                            visibility -> space(cast, visibility, receiver.url() + "/hook"));

            spaces.getLast().space().awaitExclusions();

            List<List<String>> differences = Parallel.map(areas, area -> differences(area, spaces));

            assertThat(differences.stream().flatMap(List::stream)).isEmpty();
            assertLinkStaysInItsMeeting(spaces.getLast().space(), spaces.getFirst().space());
        }
    }

    private static void assertLinkStaysInItsMeeting(RoleSpace own, RoleSpace other) {
        ApiClient link = own.meeting().hall().phone(Platform.anyone());
        for (String route : List.of("/proposals/%s", "/proposals/%s/ballot/status")) {
            assertThat(
                            List.of(
                                    own.meeting().hall().voteId(),
                                    own.open(),
                                    other.meeting().hall().voteId()))
                    .as(route)
                    .map(vote -> link.get(Person.path(route.formatted(vote))).status())
                    .containsExactly(200, 403, 403);
        }
    }

    private Targets space(Cast cast, String visibility, String receiver) {
        RoleSpace space = RoleSpace.found(cast, visibility, receiver);
        Targets targets = new Targets(space);
        for (Area area : areas) {
            if (area.isAboutPrivateSpaces() == visibility.equals("PRIVATE")) {
                area.rows().forEach(row -> prepare(area, row, targets));
            }
        }
        space.exclude();
        return targets;
    }

    /** Lets those who are to be excluded write what they will own then. */
    private void prepare(Area area, Row row, Targets targets) {
        SampleRequest request = requests.get(SampleRequest.row(area.title(), row.route()));
        for (Role role : Role.values()) {
            if (request.isAboutWorkOf(role, row)) {
                targets.prepare(request, targets.space().cast().as(role));
            }
        }
    }

    private List<String> differences(Area area, List<Targets> spaces) {
        Targets targets = area.isAboutPrivateSpaces() ? spaces.getLast() : spaces.getFirst();
        return new RoleCheck(area, requests, needsToken, targets).differences();
    }
}
