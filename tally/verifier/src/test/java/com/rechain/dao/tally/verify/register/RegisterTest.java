package com.rechain.dao.tally.verify.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads and compares the registers of {@code registers.json}, as the web app's test does. */
class RegisterTest {
    @ParameterizedTest
    @MethodSource
    void files(JsonNode example) throws RegisterException {
        byte[] file =
                example.path("text")
                        .asText()
                        .getBytes(Charset.forName(example.path("encoding").asText()));

        if (example.has("fault")) {
            assertThatThrownBy(() -> PeopleFile.parse(file, true))
                    .hasMessageContaining(example.path("message").asText());
        } else {
            assertThat(PeopleFile.parse(file, true))
                    .map(one ->
                            String.join(
                                    "|",
                                    one.id(),
                                    one.name(),
                                    one.email(),
                                    one.weight() == null ? "" : one.weight().toPlainString()))
                    .isEqualTo(texts(example.path("people")));
        }
    }

    @ParameterizedTest
    @MethodSource
    void comparisons(JsonNode example) throws RegisterException {
        Map<String, Person> names = new HashMap<>();
        List<VoterRoll.Voter> voters = new ArrayList<>();
        for (JsonNode one : example.path("voters")) {
            String id = one.path("id").asText();
            names.put(
                    id,
                    new Person(0, id, one.path("name").asText(), one.path("email").asText(), null));
            voters.add(
                    new VoterRoll.Voter(
                            id,
                            one.path("wallet").asText(),
                            new BigDecimal(one.path("weight").asText()),
                            VoterRoll.Status.valueOf(
                                    one.path("status").asText().toUpperCase(Locale.ROOT)),
                            one.path("isInvitee").asBoolean()));
        }
        VoterRoll roll =
                new VoterRoll(
                        UUID.randomUUID(),
                        "",
                        Instant.EPOCH,
                        example.path("countsHeads").asBoolean(),
                        voters);
        List<Person> register =
                PeopleFile.parse(
                        example.path("register").asText().getBytes(StandardCharsets.UTF_8), true);

        assertThat(RegisterMatching.of(register, roll, names))
                .map(one ->
                        (one.listed() == null ? "-" : one.listed().line())
                                + " "
                                + (one.voter() == null ? "-" : one.voter().id()))
                .isEqualTo(texts(example.path("differences")));
    }

    @Test
    void noCellBecomesAFormula() throws IOException {
        for (JsonNode pair : examples().path("cells")) {
            assertThat(Csv.line(pair.path(0).asText())).isEqualTo(pair.path(1).asText() + "\r\n");
        }
    }

    static Stream<Named<JsonNode>> files() throws IOException {
        return named("files");
    }

    static Stream<Named<JsonNode>> comparisons() throws IOException {
        return named("comparisons");
    }

    private static Stream<Named<JsonNode>> named(String kind) throws IOException {
        return examples()
                .path(kind)
                .valueStream()
                .map(one -> Named.of(one.path("name").asText(), one));
    }

    private static JsonNode examples() throws IOException {
        return new ObjectMapper()
                .readTree(Files.readString(Path.of("src/test/resources/registers.json")));
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }
}
