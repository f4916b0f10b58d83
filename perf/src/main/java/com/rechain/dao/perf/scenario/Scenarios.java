package com.rechain.dao.perf.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion.VersionFlag;
import com.networknt.schema.ValidationMessage;
import com.rechain.dao.perf.cli.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All load tests, and the limits that they are judged by. */
public final class Scenarios {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final ObjectMapper JSON = JsonMapper.builder().findAndAddModules().build();

    // The default storage quotas of media-service.
    private static final int MEGABYTES_PER_PERSON = 200;
    private static final int MEGABYTES_PER_SPACE = 10_000;

    private final ScenarioFile file;

    /** The limits for all load tests: for latency by scenario, and for resources by name. */
    public record Bands(Map<Scenario, Band> latency, Map<String, Band> resources) {
        public Bands {
            latency = Map.copyOf(latency);
            resources = Map.copyOf(resources);
        }
    }

    private Scenarios(ScenarioFile file) {
        this.file = file;
    }

    /**
     * Reads a file that {@code scenarios.schema.json} beside it describes.
     *
     * @throws UsageException with the first error, in one sentence
     */
    public static Scenarios read(Path yaml) {
        JsonNode tree = tree(yaml);
        firstFault(tree, yaml.resolveSibling("scenarios.schema.json"))
                .ifPresent(fault -> refuse(yaml, fault));
        try {
            Scenarios scenarios = new Scenarios(JSON.treeToValue(tree, ScenarioFile.class));
            scenarios.firstContradiction().ifPresent(fault -> refuse(yaml, fault));
            return scenarios;
        } catch (JsonProcessingException e) {
            throw new UsageException(sentence(yaml, e.getOriginalMessage()));
        }
    }

    public LoadCase loadCase(TestType type, Scenario scenario, Scale scale) {
        ScenarioFile.Entry entry = at(at(file.cells(), scenario), type);
        int rate = at(entry.rate(), scale);
        List<Phase> phases =
                at(at(file.shapes(), type), scale).stream()
                        .map(multiple -> multiple.of(rate))
                        .toList();
        return new LoadCase(type, scenario, scale, phases, at(entry.data(), scale), entry.goals());
    }

    /** Whether latency and resource limits can fail a run at this scale. */
    public boolean judged(Scale scale) {
        return at(file.scales(), scale).judged();
    }

    public Bands bands() {
        return file.bands();
    }

    public ReadMix reading() {
        return file.reading();
    }

    /** Checks the rules that the JSON schema cannot express; returns the first violation. */
    private Optional<String> firstContradiction() {
        for (TestType type : TestType.values()) {
            for (Scale scale : Scale.values()) {
                for (Scenario scenario : Scenario.values()) {
                    Optional<String> fault = contradiction(loadCase(type, scenario, scale));
                    if (fault.isPresent()) {
                        return fault;
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> contradiction(LoadCase cell) {
        String where = "%s at %s".formatted(cell.name(), cell.scale().text());
        for (int i = 1; i < cell.phases().size(); i++) {
            if (cell.phases().get(i).from() != cell.phases().get(i - 1).to()) {
                return Optional.of(
                        "phase %d of %s does not begin at the rate where the previous one ends"
                                .formatted(i + 1, where));
            }
        }
        return switch (cell.scenario()) {
            case VOTING -> tooManyVotes(cell, where);
            case UPLOAD -> tooManyPictures(cell, where);
            case VISITS -> tooManyVisits(cell, where);
            case REGISTRATION, PROPOSAL, RETRIEVAL -> Optional.empty();
        };
    }

    private static Optional<String> tooManyVotes(LoadCase cell, String where) {
        return cell.data().pairs() >= cell.intended()
                ? Optional.empty()
                : Optional.of(
                        "%s casts %.0f votes, and %d voters on %d proposals can cast only %d"
                                .formatted(
                                        where,
                                        cell.intended(),
                                        cell.data().voters(),
                                        cell.data().proposals(),
                                        cell.data().pairs()));
    }

    /** A person votes on every fourth page, each time on another proposal. */
    private static Optional<String> tooManyVisits(LoadCase cell, String where) {
        double votes = Math.ceil(cell.intended() / cell.data().voters() / 4);
        return votes <= cell.data().proposals()
                ? Optional.empty()
                : Optional.of(
                        "%s needs %.0f proposals for the votes of each person"
                                .formatted(where, votes));
    }

    private static Optional<String> tooManyPictures(LoadCase cell, String where) {
        PictureKind picture = cell.data().picture();
        if (picture == null) {
            return Optional.of(where + " does not say which picture members upload");
        }
        int members = cell.data().voters();
        double megabytes = cell.intended() * picture.megabytes();
        long maxMegabytes = Math.min(MEGABYTES_PER_SPACE, (long) members * MEGABYTES_PER_PERSON);
        return megabytes <= maxMegabytes
                ? Optional.empty()
                : Optional.of(
                        "%s uploads %.0f MB, and %d members of a space can upload only %d MB a day"
                                .formatted(where, megabytes, members, maxMegabytes));
    }

    private static JsonNode tree(Path yaml) {
        try {
            return YAML.readTree(Files.readString(yaml));
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            throw new UsageException(sentence(yaml, "line %d is not YAML".formatted(line)));
        } catch (IOException _) {
            throw new UsageException("%s is missing or cannot be read.".formatted(yaml));
        }
    }

    private static Optional<String> firstFault(JsonNode tree, Path schema) {
        try {
            return JsonSchemaFactory.getInstance(VersionFlag.V202012)
                    .getSchema(Files.readString(schema))
                    .validate(tree)
                    .stream()
                    .map(ValidationMessage::getMessage)
                    .sorted()
                    .findFirst();
        } catch (IOException _) {
            throw new UsageException("%s is missing or cannot be read.".formatted(schema));
        }
    }

    private static void refuse(Path yaml, String fault) {
        throw new UsageException(sentence(yaml, fault));
    }

    private static String sentence(Path yaml, String fault) {
        return "%s is malformed: %s.".formatted(yaml.getFileName(), fault);
    }

    private static <K, V> V at(Map<K, V> map, K key) {
        V value = map.get(key);
        if (value == null) {
            throw new IllegalStateException("the schema allowed %s to be missing".formatted(key));
        }
        return value;
    }
}
