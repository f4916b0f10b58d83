package com.rechain.dao.user.spaces.imports.weightimport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.core.weight.Weight;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference;
import com.rechain.dao.user.spaces.imports.list.cell.PersonReference.Kind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads weights from JSON, and names each item that cannot be used. */
class JsonWeightsTest {
    @Test
    void jsonNamesEachMemberInOneWay() throws IOException {
        List<WeightLine> lines =
                json(
                        "[{\"handle\":\"ada\",\"weight\":\"250\"},{\"email\":\"c@example.org\",\"weight\":\"0\"}]");

        assertThat(lines)
                .containsExactly(
                        new WeightLine(
                                "item 1", new PersonReference(Kind.HANDLE, "ada"), weight("250")),
                        new WeightLine(
                                "item 2",
                                new PersonReference(Kind.EMAIL, "c@example.org"),
                                Weight.ZERO));
    }

    @Test
    void aJsonItemWithTwoNamesOrNoneIsRefused() {
        ProblemException refused =
                catchThrowableOfType(
                        ProblemException.class,
                        () ->
                                json(
                                        "[{\"handle\":\"ada\",\"email\":\"a@b.example\",\"weight\":\"1\"},{\"weight\":\"1\"},null,{\"handle\":\"ada\"}]"));

        assertThat(refused.problem().errors())
                .extracting(FieldError::field)
                .containsExactly("item 1", "item 2", "item 3", "item 4");
    }

    @Test
    void anErrorNamesTheJsonItemAndItsProblem() {
        ProblemException refused =
                catchThrowableOfType(
                        ProblemException.class,
                        () ->
                                json(
                                        "[{\"handle\":\"ada\",\"weight\":\"1\"},{\"handle\":\"grace\",\"weight\":250},"
                                                + "{\"handle\":\"grace\",\"weight\":\"2\",\"role\":\"OWNER\"},[]]"));

        assertThat(refused.problem().errors())
                .containsExactly(
                        new FieldError(
                                "item 2",
                                "type",
                                "must have text in quotes as weight, such as \"250\", not 250"),
                        new FieldError(
                                "item 3",
                                "known-field",
                                "must not have \"role\"; known are userId, handle, email, weight"),
                        new FieldError(
                                "item 4", "type", "must be an object with a name and a weight"));
        assertThat(refused.problem().detail())
                .isEqualTo(
                        "Nothing was imported: 3 items cannot be used. The first: item 2 must have text in quotes as weight,"
                                + " such as \"250\", not 250.");
    }

    private static List<WeightLine> json(String text) throws IOException {
        return JsonWeights.read(
                new ByteArrayInputStream(text.getBytes(UTF_8)),
                JsonMapper.builder().build().reader());
    }

    private static Weight weight(String digits) {
        return new Weight(new BigInteger(digits));
    }
}
