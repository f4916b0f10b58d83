package com.rechain.dao.user.spaces.imports.list;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Whole files as clubs and owners keep them give the right voters and weights. */
class ListSamplesTest {
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/lists/samples.txt", delimiter = '|')
    void theRightPeopleGetAVote(String name, @Nullable String answers, String expected)
            throws IOException {
        List<String> parameters = new ArrayList<>(List.of("guess=true"));
        for (String answer : answers == null ? new String[0] : answers.split(" ", -1)) {
            parameters.add(answer.contains("=") ? answer : skip(read(name, parameters), answer));
        }

        PeopleList list = read(name, parameters);

        assertThat(list.lines())
                .filteredOn(line -> line.amount() == null || line.amount().signum() > 0)
                .map(line ->
                        line.person().value().replaceFirst("@.*", "")
                                + (line.amount() == null
                                        ? ""
                                        : " " + line.amount().toPlainString()))
                .containsExactlyInAnyOrder(expected.split(", ", -1));
        if (name.compareTo("09") < 0) {
            assertThat(list.questions()).as("questions about a plain list").isEmpty();
        }
    }

    private static String skip(PeopleList list, String word) {
        return "group="
                + list.questions().stream()
                        .filter(question -> question.cell().contains(word))
                        .findFirst()
                        .orElseThrow()
                        .answers()
                        .getLast()
                        .value();
    }

    private static PeopleList read(String name, List<String> parameters) throws IOException {
        try (InputStream file =
                ListSamplesTest.class.getResourceAsStream("/lists/samples/" + name)) {
            return Lists.read(
                    Objects.requireNonNull(file).readAllBytes(),
                    ListPurpose.INVITATIONS,
                    Lists.options(parameters.toArray(String[]::new)),
                    4);
        }
    }
}
