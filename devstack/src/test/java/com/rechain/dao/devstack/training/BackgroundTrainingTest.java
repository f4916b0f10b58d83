package com.rechain.dao.devstack.training;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.process.ProcessSpec;
import com.rechain.dao.devstack.workspace.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackgroundTrainingTest {
    @TempDir Path folder;
    private final StringWriter out = new StringWriter();
    private final Console console = new Console(new PrintWriter(out));

    @Test
    void aTrainingThatFailsSaysSoAndIsTriedAgain() throws InterruptedException {
        training("[ ! -f tried ] || touch trained; touch tried").run(console);

        assertThat(out.toString())
                .containsSubsequence(
                        "Training", "failed", "training.log", "tried again", "are trained");
    }

    @Test
    void afterThreeFailuresItNamesTheCommand() throws InterruptedException {
        training("echo attempt >>attempts; exit 1").run(console);

        assertThat(folder.resolve("attempts")).hasContent("attempt\nattempt\nattempt");
        assertThat(out.toString()).endsWith("./dao train does so now" + System.lineSeparator());
    }

    @Test
    void aTrainingThatIsClosedNeitherBeginsNorFails() throws InterruptedException {
        BackgroundTraining training = training("touch tried");

        training.close();
        training.run(console);

        assertThat(folder.resolve("tried")).doesNotExist();
        assertThat(out.toString()).doesNotContain("failed");
    }

    private BackgroundTraining training(String script) {
        return new BackgroundTraining(
                new ProcessSpec("training", List.of("sh", "-c", script), Map.of(), folder, folder),
                () -> Files.exists(folder.resolve("trained")),
                Duration.ZERO);
    }
}
