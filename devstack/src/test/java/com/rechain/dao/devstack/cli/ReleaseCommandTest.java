package com.rechain.dao.devstack.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code ./dao release} in a built clone of version 7.8.0, without Docker and Maven. */
class ReleaseCommandTest {
    @TempDir static Path folder;

    @BeforeAll
    static void releaseAndUnpack() throws Exception {
        run("sh \"$SOURCES/devstack/src/test/resources/built-clone.sh\"");
        run("clone/dao release 'the release'");
        run("mkdir server; tar -xzf 'the release/compose.tar.gz' -C server; server/docker/setup");
    }

    /**
     * The only test with the real Maven, whose libraries make a JDK 25 warn unless they are
     * allowed.
     */
    @Test
    void mavenAndItsJvmPrintNoWarning(@TempDir Path withoutStandIns) throws Exception {
        String maven = "mvn -B -q -N -Pquick -f \"$SOURCES/pom.xml\" validate";

        assertThat(Shell.run(withoutStandIns, maven)).doesNotContain("WARN");
        assertThat(run("cat bin/mvn.calls").lines().filter(call -> call.contains(" -f ")))
                .isNotEmpty()
                .allMatch(call -> call.contains(" -q "));
    }

    @Test
    void theFolderHasTheFilesThatItsPageListsAndTheirChecksums() throws Exception {
        String page = run("grep '^| `' the*/INSTALL.md | cut -d '|' -f 2");
        String checked = run("cd the*; sha256sum -c SHA256SUMS || shasum -c SHA256SUMS");

        assertThat(find("`(.+?)`", page.replace("<version>", "7.8.0")))
                .hasSameElementsAs(run("ls the* | grep -v INSTALL").lines().toList());
        assertThat(find("(.+): OK", checked))
                .hasSameElementsAs(run("ls the* | grep -v SHA256SUMS").lines().toList());
    }

    @Test
    void theComposeFilesNeedNothingOutsideTheRelease() throws Exception {
        Path server = folder.resolve("server");
        String compose = run("cat server/compose*.yaml | grep -v '^ *#' | sed 's/:?[^}]*//'");

        assertThat(compose).doesNotContainPattern("\\s(build|extends|include|env_file):");
        assertThat(find("(\\.+/[\\w./-]+)", compose))
                .hasSizeGreaterThan(4)
                .allSatisfy(path -> assertThat(server.resolve(path)).exists().startsWith(server));
        assertThat(find("(\\S+):7.8.0", run("gzip -dc the*/images.tar.gz")))
                .containsAll(find("image: (rechain-dao/[\\w-]+)", compose));
        assertThat(find("(?m)^(\\w+)=", run("cat server/.env the*/INSTALL.md")))
                .containsAll(find("\\$\\{(\\w+)}", compose));
    }

    @Test
    void theSecretsAndTheLogoOfTheCloneStayOut() throws Exception {
        assertThat(run("tar -tzf the*/compose.tar.gz")).doesNotContain(".env", "logo.svg");
    }

    @Test
    void imagesChartAndLibraryHaveTheVersionOfThePom() throws Exception {
        String charts = run("tar -xzf the*/*.tgz; cat $(find rechain-dao -name Chart.yaml)");

        assertThat(find("(?:version|appVersion): (.+)", charts)).containsOnly("7.8.0");
        assertThat(run("find rechain-dao -type l")).isEmpty();
        assertThat(find("image.version=7.8.0 .*-t (\\S+)", run("cat bin/docker.calls")))
                .hasSameElementsAs(find("(rechain\\S+)", run("gzip -dc the*/images.tar.gz")));
        assertThat(run("tar -tzf the*/tally-maven.tar.gz").lines())
                .contains(
                        "tally-maven/com/rechain/dao/tally/7.8.0/tally-7.8.0.pom",
                        "tally-maven/com/rechain/dao/tally-proofs/7.8.0/tally-proofs-7.8.0.jar");
    }

    @Test
    void nothingIsBuiltAgainAndNoImageGetsAJarOfAnotherVersion() throws Exception {
        assertThat(run("cat bin/mvn.calls")).contains("validate").doesNotContain("package");
        assertThat(run("cd clone/backup/target; ls *.jar")).isEqualTo("backup-7.8.0.jar\n");
    }

    @Test
    void anUpgradeChangesTheVersionAndKeepsSecretsAndTheKeyOfTheLog() throws Exception {
        Path env = Files.createDirectory(folder.resolve("old")).resolve(".env");
        Files.writeString(env, "DAO_VERSION=abc\nDAO_INTERNAL_SECRET=kept\nOWN='a $b'");

        run("cd old; tar -xzf ../the*/compose.tar.gz; docker/setup");

        assertThat(Files.readAllLines(env))
                .filteredOn(line -> line.matches("(DAO_(VERSION|INTERNAL|PUBLIC_LOG)|OWN).*"))
                .containsExactly("DAO_INTERNAL_SECRET=kept", "OWN='a $b'", "DAO_VERSION=7.8.0");
        assertThat(run("ls -l old/.env")).startsWith("-rw-------");
    }

    @Test
    void theNotesOfATagAreItsSectionOfTheChangelog() throws Exception {
        assertThat(run("clone/.github/release-notes v7.8.0")).isEqualTo("These notes\n");
    }

    @ParameterizedTest
    @CsvSource({
        "7.8.0, v7.9.0, is not the version",
        "7.8.0-SNAPSHOT, v7.8.0-SNAPSHOT, is a snapshot",
        "7.9.0, v7.9.0, has no section 7.9"
    })
    void aWrongTagIsRefused(String version, String tag, String reason) throws Exception {
        run("mkdir -p tagged; cd clone; cp -R dao devstack .github CHANGELOG.md ../tagged");
        Files.writeString(folder.resolve("tagged/pom.xml"), "<revision>" + version + "</revision>");

        assertThat(run("! tagged/.github/release-notes " + tag)).contains(reason);
    }

    @ParameterizedTest
    @CsvSource({
        "clone/dao release server, server is not empty",
        "clone/dao release --push, takes one folder",
        "clone/dao release a b, takes one folder",
        "FAILING=media-service clone/dao release, A release needs libvips",
        "FAILING=save clone/dao release, could not be saved",
        "clone/docker/setup, unpack compose.tar.gz"
    })
    void aFailureNamesItsCause(String command, String cause) throws Exception {
        assertThat(run("! " + command)).contains(cause);
        assertThat(run("find clone -name SHA256SUMS")).isEmpty();
    }

    private static List<String> find(String pattern, String text) {
        List<String> found =
                Pattern.compile(pattern).matcher(text).results().map(one -> one.group(1)).toList();
        assertThat(found).as(pattern).isNotEmpty();
        return found;
    }

    private static String run(String script) throws Exception {
        return Shell.run(folder, script);
    }
}
