package com.rechain.dao.perf.bench.suite.visit;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.bench.suite.visit.VisitScript.Line;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class VisitScriptTest {
    @Test
    void aReleaseIsNotAskedForRoutesThatItLacks() throws IOException {
        VisitScript script = VisitScript.read(Path.of(".."), "today");

        assertThat(script.without("/api/v1/spaces").routes())
                .hasSizeBetween(1, script.routes().size() - 1)
                .noneMatch(route -> route.contains(" /api/v1/spaces"));
    }

    @Test
    void everyStepHasRequestsAndOnlyANewTabRefreshes() throws IOException {
        VisitScript script = VisitScript.read(Path.of(".."), "today");
        Line refresh = new Line(true, "POST", BrowserRequests.REFRESH);

        assertThat(script.steps())
                .containsOnlyKeys(
                        "start", "space", "proposal", "vote", "comment", "result", "mail");
        assertThat(script.waves("start", true).getFirst()).containsExactly(refresh);
        assertThat(script.waves("start", false))
                .isNotEmpty()
                .noneMatch(wave -> wave.isEmpty() || wave.contains(refresh));
    }
}
