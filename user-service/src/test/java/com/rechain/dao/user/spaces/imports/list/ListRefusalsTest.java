package com.rechain.dao.user.spaces.imports.list;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A list that cannot be sent says why. */
class ListRefusalsTest {
    @Test
    void aQuestionNamesTheCellAndTheParameter() {
        Problem problem = refusal("handle;weight\nida;1.250");

        assertThat(problem.errors()).extracting(FieldError::field).containsExactly("decimalMark");
        assertThat(problem.detail())
                .isEqualTo(
                        "Nothing was imported. \"1.250\" in line 2 can be 1.25 or 1250. Send decimalMark=POINT for the first, or decimalMark=COMMA.");
    }

    @Test
    void atMostAHundredMistakesAreListed() {
        Problem problem = refusal("handle,weight\n" + "ida,x\n".repeat(1_000));

        assertThat(problem.errors()).hasSize(100);
        assertThat(problem.detail()).startsWith("Nothing was imported: 1000 lines cannot be used.");
    }

    @Test
    void aListWithoutPeopleIsRefusedAlsoWhereBadRowsMayBeSkipped() {
        assertThat(refusal("").errors().getFirst().rule()).isEqualTo("header");
        assertThat(refusal("weight\n1").errors().getFirst().field()).isEqualTo("line 1");
        assertThat(refusal("handle,weight\n").errors().getFirst().field()).isEqualTo("line 2");
        assertThat(refusal("handle,weight\nida,x", "skipInvalid=true").errors().getFirst().rule())
                .isEqualTo("weight");
    }

    @Test
    void aListHasALimit() {
        String most = "handle,weight\n" + "ida,1\n".repeat(50_000);

        assertThat(
                        Lists.read(most.getBytes(UTF_8), ListPurpose.WEIGHTS, Lists.options(), 0)
                                .lines())
                .hasSize(50_000);
        assertThat(Lists.weights(most + "ida,1\n")).isEqualTo("413 size");
        assertThat(Lists.invitations("handle\n" + "ida\n".repeat(5_001))).isEqualTo("413 size");
    }

    @Test
    void anyTextIsReadOrRefusedWithACause() {
        String[] parts = {
            "a@x.org",
            "ida",
            "Ida Berg",
            "email",
            "weight",
            "role",
            "Total",
            "Owner",
            "1",
            "1.250",
            "12,5",
            ",",
            ";",
            "\t",
            " ",
            "\n",
            "\n",
            "\r",
            "\"",
            "<",
            ">",
            "@",
            "#",
            "é",
            "\u0000",
            "BEGIN:VCARD\n",
            "sep=;\n"
        };
        Random random = new Random(30);
        for (int run = 0; run < 3_000; run++) {
            String text =
                    random.ints(random.nextInt(14), 0, parts.length)
                            .mapToObj(i -> parts[i])
                            .collect(Collectors.joining());
            byte[] file = text.getBytes(run % 2 == 0 ? UTF_8 : StandardCharsets.ISO_8859_1);

            assertThatCode(() -> Lists.invitations(file)).as(text).doesNotThrowAnyException();
            assertThatCode(() -> Lists.weights(file)).as(text).doesNotThrowAnyException();
        }
    }

    private static Problem refusal(String text, String... parameters) {
        PeopleList list =
                Lists.read(text.getBytes(UTF_8), ListPurpose.WEIGHTS, Lists.options(parameters), 0);
        return catchThrowableOfType(ProblemException.class, list::requireUsable).problem();
    }
}
