package com.rechain.dao.e2e.settings;

import static com.rechain.dao.e2e.released.ProjectFiles.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.e2e.released.ProjectFiles;
import com.rechain.dao.test.folder.DaoRoot;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No feature is off without a word because a setting is missing: see {@code optional.txt}. */
class OptionalSettingsTest {
    private static final Pattern IN_A_MAPPING =
            Pattern.compile(
                    "(?m)(?:^\\s*Optional.*|@WithDefault\\(\"false\"\\)\\s+boolean)\\s(\\w+)\\(\\);");
    private static final Pattern INJECTED =
            Pattern.compile("@ConfigProperty\\(\\s*name = \"([^\"]+)\"\\)\\s+Optional");
    private static final Pattern VARIABLE = Pattern.compile("\\b(DAO_[A-Z0-9_]*[A-Z0-9])\\b");

    /** Settings of the load lab, of tests, and of a Redis other than that of compose.yaml. */
    private static final Pattern NOT_FOR_COMPOSE =
            Pattern.compile("DAO_(PERF|CI|CLUSTER)_.*|DAO_TOKEN|DAO_REDIS_(MODE|MASTER_NAME)");

    private static final Map<String, String> LISTED = SettingsList.read("optional.txt");

    @Test
    void everyOptionalSettingIsListed() {
        Set<String> found = new TreeSet<>();
        for (Path file : mainSources()) {
            String source = text(file);
            String type = file.getFileName().toString().replace(".java", "");
            (source.contains("@ConfigMapping") ? IN_A_MAPPING : INJECTED)
                    .matcher(source)
                    .results()
                    .forEach(setting -> found.add(type + "." + setting.group(1)));
        }

        assertThat(found)
                .as("optional settings; say in %soptional.txt who sets them", SettingsList.FOLDER)
                .containsExactlyInAnyOrderElementsOf(LISTED.keySet());
        assertThat(LISTED.values()).allMatch(text -> text.matches("(shipped|operator|default) .+"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "devstack/src/main/java/com/rechain/dao/devstack/fleet",
                "compose.yaml",
                "k8s"
            })
    void whatIsShippedIsSetInEveryWayToRunThePlatform(String way) {
        assertThat(variablesIn(files(way).filter(file -> !file.toString().endsWith(".md"))))
                .containsAll(variables("shipped"));
    }

    @Test
    void theManualNamesWhatOperatorsSet() {
        assertThat(variablesIn(manual())).containsAll(variables("operator"));
    }

    @Test
    void composePassesOnEveryVariableOfTheManual() {
        String compose =
                text(DaoRoot.path().resolve("compose.yaml")).replaceAll("(?m)^\\s*#.*", "");

        assertThat(variablesIn(manual()))
                .hasSizeGreaterThan(50)
                .filteredOn(name -> !NOT_FOR_COMPOSE.matcher(name).matches())
                .filteredOn(name -> !compose.contains(name + ":"))
                .as("variables that have no effect under docker compose")
                .isEmpty();
    }

    private static List<String> variables(String kind) {
        return LISTED.values().stream()
                .filter(text -> text.startsWith(kind))
                .map(text -> text.substring(kind.length()).strip())
                .toList();
    }

    private static Set<String> variablesIn(Stream<Path> files) {
        return files.flatMap(file -> VARIABLE.matcher(text(file)).results())
                .map(name -> name.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Without the reference: it has every variable, and says which ones compose.yaml passes on. */
    private static Stream<Path> manual() {
        return Stream.concat(files("docs"), files("observability"))
                .filter(file -> file.toString().endsWith(".md"))
                .filter(file -> !file.getParent().endsWith("adr"))
                .filter(file -> !file.endsWith("docs/settings.md"));
    }

    /** The sources of the services and of what they share. */
    private static List<Path> mainSources() {
        return Pattern.compile("<module>(platform/.+|.+-service|gateway)</module>")
                .matcher(text(DaoRoot.path().resolve("pom.xml")))
                .results()
                .flatMap(module -> files(module.group(1) + "/src/main/java"))
                .toList();
    }

    private static Stream<Path> files(String path) {
        return ProjectFiles.below(DaoRoot.path().resolve(path), "").stream();
    }
}
