package com.rechain.dao.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TemplatesTest {
    /** The largest template that CloudFormation accepts without a bucket. */
    private static final int MAX_LENGTH = 51_200;

    @Test
    void theCommittedTemplatesMatchTheCode() throws IOException {
        assumeTrue(nodeIsOnThePath(), "needs Node: https://nodejs.org/en/download");

        Map<String, String> committed =
                Template.all().collect(Collectors.toMap(Template::name, Template::text));

        assertThat(Synthesis.templates())
                .as("edge/README.md has the command that writes them again")
                .isEqualTo(committed);
    }

    @ParameterizedTest
    @MethodSource("com.rechain.dao.edge.Template#all")
    void aTemplateCanBeDeployedInAnyAccountWithoutTheCdk(Template template) {
        assertThat(template.text().length()).isLessThan(MAX_LENGTH);
        assertThat(template.text())
                .doesNotContain("cdk-hnb659fds", "CDKMetadata", "BootstrapVersion", "aws:cdk:path")
                .doesNotContainPattern("\\b[0-9]{12}\\b")
                .doesNotContainPattern("arn:aws:");
    }

    @ParameterizedTest
    @MethodSource("com.rechain.dao.edge.Template#all")
    void bucketsOutliveTheirStack(Template template) {
        assertThat(template.root().get("Resources"))
                .filteredOn(resource -> resource.get("Type").asText().equals("AWS::S3::Bucket"))
                .isNotEmpty()
                .allSatisfy(bucket ->
                        assertThat(bucket.get("DeletionPolicy").asText()).isEqualTo("Retain"));
    }

    private static boolean nodeIsOnThePath() {
        String path = System.getenv().getOrDefault("PATH", "");
        return Arrays.stream(path.split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "node")));
    }
}
