package com.rechain.dao.e2e.reference;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.e2e.released.ProjectFiles;
import com.rechain.dao.e2e.settings.JavaSources;
import com.rechain.dao.e2e.settings.Settings;
import com.rechain.dao.services.ServiceName;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code docs/errors.md} lists the constants of all enums that implement ProblemType. */
class ErrorsPageTest {
    private record ErrorCode(String status, String code, String title) {}

    private static final Map<ErrorCode, Set<String>> SENDERS =
            new TreeMap<>(
                    Comparator.comparing(ErrorCode::status)
                            .thenComparing(ErrorCode::code)
                            .thenComparing(ErrorCode::title));

    @BeforeAll
    static void readTheCatalogues() {
        for (ServiceName process : ServiceName.values()) {
            List<Path> modules = Settings.modulesOf(process);
            // The gateway's own catalogue is complete.
            for (Path module : process == ServiceName.GATEWAY ? modules.subList(0, 1) : modules) {
                for (ErrorCode error : errorsOf(module)) {
                    SENDERS.computeIfAbsent(error, _ -> new LinkedHashSet<>()).add(process.text());
                }
            }
        }
    }

    @Test
    void thePageIsCurrent() throws IOException {
        StringBuilder table =
                new StringBuilder("\n| status | code | meaning | sent by |\n|---|---|---|---|\n");
        SENDERS.forEach((error, senders) ->
                table.append(
                        GeneratedPage.row(
                                error.status(),
                                "`" + error.code() + "`",
                                error.title(),
                                GeneratedPage.processes(senders))));

        GeneratedPage.assertCurrent("errors.md", table.toString());
    }

    @Test
    void everyCodeOfTheContractsIsListed() {
        for (Path contract : ProjectFiles.list(ProjectFiles.CONTRACTS.resolve("openapi"))) {
            JsonNode codes =
                    ProjectFiles.tree(contract)
                            .at("/components/schemas/Problem/properties/code")
                            .required("x-extensible-enum");

            assertThat(SENDERS.keySet())
                    .extracting(ErrorCode::code)
                    .containsAll(codes.valueStream().map(JsonNode::asText).toList());
        }
    }

    private static List<ErrorCode> errorsOf(Path module) {
        List<ErrorCode> errors = new ArrayList<>();
        for (JavaSources.Type type : JavaSources.containing(module, "implements ProblemType")) {
            for (Tree member : type.tree().getMembers()) {
                if (member instanceof VariableTree constant
                        && constant.getInitializer() instanceof NewClassTree call
                        && call.getArguments().size() == 2
                        && call.getArguments().getLast() instanceof LiteralTree title) {
                    String name = constant.getName().toString();
                    errors.add(
                            new ErrorCode(
                                    call.getArguments().getFirst().toString(),
                                    name.toLowerCase(Locale.ROOT).replace('_', '-'),
                                    title.getValue().toString()));
                }
            }
        }
        return errors;
    }
}
