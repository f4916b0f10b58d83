package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code ./dao up} asks Maven to build in a clone that was built before. */
class BuildTest {
    private static final String ALL =
            "devstack,user-service,proposal-service,voting-service,notification-service,media-service,gateway";
    private static final String BUILD = "sh -c '. clone/dao; build' clone/dao version";

    @TempDir Path folder;

    @BeforeEach
    void aBuiltClone() throws Exception {
        run(
                """
                sh "$SOURCES/devstack/src/test/resources/built-clone.sh"
                touch bin/mvn.calls
                cd clone
                mkdir -p user-service/src/main user-service/src/test web/src contracts/openapi
                touch user-service/src/main/Old.java
                find . -exec touch -h -t 202001010000 {} +
                """);
    }

    @ParameterizedTest
    @CsvSource({
        "touch user-service/src/main/Old.java, user-service",
        "rm user-service/src/main/Old.java, user-service",
        "rm -r voting-service/target, voting-service",
        "touch contracts/openapi/gateway.yaml, gateway",
        "touch web/src/main.tsx, 'gateway,web'"
    })
    void onlyWhatHasChangedIsBuilt(String change, String modules) throws Exception {
        run("cd clone; " + change);

        run(BUILD);

        assertThat(run("cat bin/mvn.calls")).contains("-Ddao.partial -pl " + modules + " -am");
        assertThat(run("cd clone; ls */target/dao.rebuild | cut -d / -f 1").lines())
                .containsExactly(modules.split(","));
    }

    @ParameterizedTest
    @CsvSource({
        "touch pom.xml",
        "touch tally/proofs/pom.xml",
        "rm -r platform/core/target",
        "rm -r target"
    })
    void aLibraryOrAFirstStartBuildsAllThatRunsWithoutTestsAndChecks(String change)
            throws Exception {
        run("cd clone; " + change);

        assertThat(run(BUILD)).containsPattern("takes about .* minutes");
        assertThat(run("cat bin/mvn.calls"))
                .contains("-Pquick -pl " + ALL + " -am -Dmaven.test.skip=true");
    }

    @Test
    void testsAndDocumentsCauseNoBuild() throws Exception {
        run("cd clone; touch user-service/src/test/NewTest.java web/README.md docs/install.md");

        run(BUILD);

        assertThat(folder.resolve("bin/mvn.calls")).isEmptyFile();
    }

    @Test
    void aFailedBuildIsRepeatedAndASuccessfulOneIsNot() throws Exception {
        run("touch clone/user-service/src/main/Old.java");

        assertThat(run("! FAILING=package " + BUILD)).contains("The build failed");
        assertThat(run(BUILD)).contains("Building user-service.");
        assertThat(run(BUILD)).doesNotContain("Building");
    }

    @Test
    void downloadsShowTheirProgress() throws Exception {
        run(
                "touch clone/pom.xml; echo 'yes [INFO] Downloaded from central: a.jar | head -n 250' >>bin/mvn");

        assertThat(run(BUILD))
                .containsSubsequence("downloading", "downloaded 100 files", "downloaded 200 files");
    }

    private String run(String script) throws Exception {
        return Shell.run(folder, script);
    }
}
