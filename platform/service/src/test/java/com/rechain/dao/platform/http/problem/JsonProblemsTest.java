package com.rechain.dao.platform.http.problem;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.runtime.json.StrictJson;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonProblemsTest {
    private final ObjectMapper json = new ObjectMapper();

    JsonProblemsTest() {
        new StrictJson().customize(json);
    }

    enum Role {
        OWNER,
        MEMBER
    }

    record Member(Role role, String weight, Integer count, Boolean active, UUID id) {}

    record Roster(List<Member> members) {}

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{'weight':3}        | weight | type        | must be text in quotes: '3', not 3",
                "{'weight':['3']}    | weight | type        | must be text in quotes",
                "{'role':'admin'}    | role   | type        | must be one of OWNER, MEMBER, not 'admin'",
                "{'count':'7'}       | count  | type        | must be a whole number without quotes",
                "{'count':99999999999} | count | type       | must be a whole number with fewer digits",
                "{'active':'yes'}    | active | type        | must be true or false",
                "{'id':'7'}          | id     | type        | must be an id such as 01890a5d-ac96-774b-bcce-b302099a8057, not '7'",
                "{'name':'ada'}      | name   | known-field | is not known here; known are active, count, id, role, weight",
                "{'count':1,'count':2} | count | unique     | must appear only once",
                "[]                  | body   | type        | must be an object in braces"
            })
    void theErrorNamesTheFieldItsValueAndTheExpectedForm(
            String body, String field, String rule, String message) {
        String expected = message.replace('\'', '"');

        Problem problem = refusal(body.replace('\'', '"').getBytes(UTF_8), Member.class);

        assertThat(problem.errors()).containsExactly(new FieldError(field, rule, expected));
        assertThat(problem.detail()).isEqualTo(field + " " + expected + ".");
    }

    @Test
    void positionsInListsAreNamed() {
        String start = "{\"members\":[{\"count\":1},{";

        assertThat(places(start + "\"weight\":3}]}")).containsExactly("members[1].weight");
        assertThat(places(start + "\"weight\":\"1\",\"weight\":\"2\"}]}"))
                .containsExactly("members[1].weight");
        assertThat(places("{\"members\":{}}")).containsExactly("members");
    }

    @Test
    void theItemsOfAListAreCountedFromOne() {
        byte[] twice = "[{\"count\":1},{\"count\":2,\"count\":3}]".getBytes(UTF_8);

        assertThat(refusal(twice, Member[].class).detail())
                .isEqualTo("item 2.count must appear only once.");
    }

    @Test
    void wrongEncodingIsReportedWithItsPosition() {
        byte[] latin = "{\"members\":[{\"weight\":\"fünf\"}]}".getBytes(ISO_8859_1);

        Problem problem = refusal(latin, Roster.class);

        assertThat(problem.detail())
                .startsWith(
                        "members[0].weight must be in UTF-8; this looks like Latin-1 or Windows-1252 at line 1, column ");
    }

    private List<String> places(String body) {
        return refusal(body.getBytes(UTF_8), Roster.class).errors().stream()
                .map(FieldError::field)
                .toList();
    }

    private Problem refusal(byte[] body, Class<?> type) {
        return JsonProblems.of(
                catchThrowableOfType(
                        JsonProcessingException.class, () -> json.readValue(body, type)));
    }
}
