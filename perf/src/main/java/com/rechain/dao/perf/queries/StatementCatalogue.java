package com.rechain.dao.perf.queries;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.services.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The statements of all services, one per line in {@code perf/queries/<service>.jsonl}. */
public final class StatementCatalogue {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<RecordedStatement> statements;

    private StatementCatalogue(List<RecordedStatement> statements) {
        this.statements = statements;
    }

    /** Reads the committed statements in the repository at {@code root}. */
    public static StatementCatalogue in(Path root) {
        List<RecordedStatement> all = new ArrayList<>();
        for (Schema schema : Schema.values()) {
            all.addAll(read(root.resolve("perf/queries").resolve(schema.service() + ".jsonl")));
        }
        return new StatementCatalogue(all);
    }

    List<RecordedStatement> of(Schema schema) {
        return statements.stream()
                .filter(statement -> statement.service().equals(schema.service()))
                .toList();
    }

    static List<RecordedStatement> read(Path file) {
        if (!Files.exists(file)) {
            throw new UsageException(
                    "%s is missing: the integration tests write it with -Ddao.contracts.update=true."
                            .formatted(file));
        }
        String service = file.getFileName().toString().replace(".jsonl", "");
        List<RecordedStatement> statements = new ArrayList<>();
        try {
            List<String> lines = Files.readAllLines(file);
            for (int i = 0; i < lines.size(); i++) {
                statements.add(
                        statement(service, lines.get(i), "%s, line %d,".formatted(file, i + 1)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return statements;
    }

    private static RecordedStatement statement(String service, String line, String where) {
        JsonNode json = json(line, where);
        List<String> parameters = new ArrayList<>();
        json.path("parameters").forEach(value -> parameters.add(value.asText()));
        String sql = json.path("sql").asText();
        if (!sql.matches("(?is)\\(?(select|insert|update|delete|replace)\\s.*")
                || !json.path("shape").isTextual()) {
            throw new UsageException(where + " is not a statement.");
        }
        return new RecordedStatement(
                service,
                json.path("shape").asText(),
                json.path("site").asText(),
                sql,
                List.copyOf(parameters));
    }

    private static JsonNode json(String line, String where) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw new UsageException(
                    where + " is not JSON: the file is incomplete or was edited by hand.");
        }
    }
}
