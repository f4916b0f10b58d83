package com.rechain.dao.platform.domain.personaldata;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.storage.replica.ReplicaReads;
import com.rechain.dao.platform.storage.sql.Sql;
import com.rechain.dao.platform.time.Micros;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.util.List;
import java.util.UUID;

/** Writes all that this service stores about a person as one JSON document. */
@ApplicationScoped
public class PersonalDataDocuments {
    private static final int BUFFER = 32_768;

    private final List<PersonalData> parts;
    private final ReplicaReads reads;
    private final ObjectMapper json;
    private final Clock clock;

    PersonalDataDocuments(
            @All List<PersonalData> parts, ReplicaReads reads, ObjectMapper json, Clock clock) {
        this.parts = parts;
        this.reads = reads;
        this.json = json;
        this.clock = clock;
    }

    /**
     * Writes the document and leaves {@code output} open. After a failure the JSON stays
     * unterminated, so that a partial document cannot be mistaken for a complete one.
     */
    public void write(UUID personId, OutputStream output) throws IOException {
        OutputStream buffered = new BufferedOutputStream(output, BUFFER);
        JsonGenerator out = json.createGenerator(buffered);
        out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                .disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT)
                // Otherwise each value would be sent by itself.
                .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
                .setPrettyPrinter(new DefaultPrettyPrinter());
        PersonalDataDocument document = new PersonalDataDocument(out, json, reads, now());
        out.writeStartObject();
        for (PersonalData part : parts) {
            part.write(personId, document);
        }
        out.writeEndObject();
        out.close();
        buffered.flush();
    }

    /**
     * Fails if a document could not be written at the moment.
     *
     * @throws com.rechain.dao.platform.problem.ProblemException {@code unavailable} if there is no
     *     database to read from
     */
    void check() {
        reads.read(now(), connection -> Sql.of("SELECT 1").first(connection, row -> row.getInt(1)));
    }

    private long now() {
        return Micros.of(clock.instant());
    }
}
