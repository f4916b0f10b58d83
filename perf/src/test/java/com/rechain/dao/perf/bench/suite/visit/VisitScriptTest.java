package com.rechain.dao.perf.bench.suite.visit;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.perf.bench.suite.visit.VisitScript.Line;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VisitScriptTest {
    @ParameterizedTest
    @ValueSource(strings = {"today", "released"})
    void everyStepHasRequestsAndOnlyANewTabRefreshes(String name) throws IOException {
        VisitScript script = VisitScript.read(Path.of(".."), name);
        Line refresh = new Line("once", "POST", BrowserRequests.REFRESH);

        assertThat(script.steps())
                .containsOnlyKeys(
                        "start", "space", "proposal", "vote", "comment", "result", "mail");
        assertThat(script.waves("start", true).getFirst()).containsExactly(refresh);
        assertThat(script.waves("start", false))
                .isNotEmpty()
                .noneMatch(wave -> wave.isEmpty() || wave.contains(refresh));
    }
}
