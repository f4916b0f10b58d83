package com.rechain.dao.perf.queries;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.perf.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Exemptions from the checks of query plans, each with its reason. */
final class AllowedPlans {
    private final List<Exemption> exemptions;
    private final Set<Exemption> used = new HashSet<>();

    private AllowedPlans(List<Exemption> exemptions) {
        this.exemptions = exemptions;
    }

    /**
     * An exemption.
     *
     * @param statement a substring of the shape of the exempt statements
     * @param finding a prefix of the accepted finding
     */
    record Exemption(String statement, String finding, String because) {}

    static AllowedPlans read(Path file) {
        if (!Files.exists(file)) {
            throw new UsageException(file + " is missing.");
        }
        List<Exemption> exemptions = new ArrayList<>();
        for (JsonNode entry : yaml(file)) {
            Exemption exemption =
                    new Exemption(
                            entry.path("statement").asText(),
                            entry.path("finding").asText(),
                            entry.path("because").asText());
            if (exemption.statement().isBlank()
                    || exemption.finding().isBlank()
                    || exemption.because().length() < 20) {
                throw new UsageException(
                        ("Every exemption in %s needs a statement, a finding and a reason of at"
                                        + " least 20 characters in \"because\", not %s.")
                                .formatted(file, entry));
            }
            exemptions.add(exemption);
        }
        return new AllowedPlans(exemptions);
    }

    private static JsonNode yaml(Path file) {
        try {
            JsonNode list = new YAMLMapper().readTree(Files.readString(file));
            if (list == null || !list.isArray()) {
                throw new UsageException(file + " is not a list of exemptions.");
            }
            return list;
        } catch (IOException e) {
            throw new UsageException(
                    file
                            + " is not YAML: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse("")
                            + ".");
        }
    }

    /** The reason why this finding is accepted, or empty. Marks the exemption as used. */
    Optional<String> reason(RecordedStatement statement, String finding) {
        Optional<Exemption> exemption =
                exemptions.stream()
                        .filter(each ->
                                statement.shape().contains(each.statement())
                                        && finding.startsWith(each.finding()))
                        .findFirst();
        exemption.ifPresent(used::add);
        return exemption.map(Exemption::because);
    }

    /** Exemptions that matched no finding. */
    List<Exemption> unused() {
        return exemptions.stream().filter(each -> !used.contains(each)).toList();
    }
}
