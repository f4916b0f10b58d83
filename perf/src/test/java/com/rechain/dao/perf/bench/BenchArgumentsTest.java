package com.rechain.dao.perf.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rechain.dao.perf.cli.CommandLines;
import com.rechain.dao.perf.cli.UsageException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchArgumentsTest {
    @Test
    void withoutArgumentsAllRowsAreMeasured() {
        assertThat(measured("")).containsExactly(List.of(), Bench.ROUNDS, false);
        assertThat(Benchmarks.named(List.of())).isEqualTo(Benchmarks.all());
    }

    @Test
    void rowsAndOptionsMayBeMixed() {
        assertThat(measured("votes --rounds 5 list --profile"))
                .containsExactly(List.of("votes", "list"), 5, true);
    }

    @Test
    void listAndCompareAreRecognized() {
        assertThat(parse("--list").list).isTrue();
        assertThat(parse("--compare a b").compared).containsExactly(Path.of("a"), Path.of("b"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--rounds",
                "--rounds 0",
                "--rounds 00",
                "--rounds many",
                "--rounds 101",
                "--warm-up 0",
                "--faster",
                "--compare a",
                "--compare a b c",
                "--compare a b --compare c d",
                "--list votes",
                "votes --compare a b"
            })
    void wrongArgumentsAreRefused(String line) {
        assertThatThrownBy(() -> parse(line)).isInstanceOf(UsageException.class);
    }

    @Test
    void anUnknownRowIsRefusedWithTheKnownOnes() {
        assertThatThrownBy(() -> Benchmarks.named(List.of("vote")))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("not vote.")
                .hasMessageContaining("votes");
    }

    @Test
    void rowsAndTheirFiguresHaveUniqueNames() {
        assertThat(Benchmarks.all())
                .extracting(row -> row.declaration().name())
                .doesNotHaveDuplicates();
        assertThat(Benchmarks.all())
                .allSatisfy(row ->
                        assertThat(row.declaration().targets())
                                .isNotEmpty()
                                .extracting(target -> target.name())
                                .doesNotHaveDuplicates());
        assertThat(Benchmarks.table().toString()).contains("votes").contains("ratio >= 0.500");
    }

    private static List<Object> measured(String line) {
        Bench bench = parse(line);
        return List.of(bench.names, bench.rounds, bench.profile);
    }

    private static Bench parse(String line) {
        List<String> words = line.isEmpty() ? List.of() : List.of(line.split(" ", -1));
        return (Bench) CommandLines.parse(new Bench(), words);
    }
}
