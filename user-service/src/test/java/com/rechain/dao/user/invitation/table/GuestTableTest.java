package com.rechain.dao.user.invitation.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.user.directory.line.PersonReference;
import com.rechain.dao.user.directory.line.PersonReference.Kind;
import com.rechain.dao.user.invitation.Offer;
import com.rechain.dao.user.membership.roster.Role;
import com.rechain.dao.user.weight.Weight;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads tables of people to invite, and names each line that cannot be used. */
class GuestTableTest {
    @Test
    void roleWeightAndMessageAreOptional() throws IOException {
        List<GuestLine> lines =
                read("Name;E-Mail;Role;Weight\r\nAda;ada@example.org;author;\r\nBen;ben@example.org;;7\r\n")
                        .lines();

        assertThat(lines)
                .containsExactly(
                        new GuestLine(
                                "line 2",
                                new PersonReference(Kind.EMAIL, "ada@example.org"),
                                "ada@example.org",
                                new Offer(Role.AUTHOR, null, "", "Ada", null)),
                        new GuestLine(
                                "line 3",
                                new PersonReference(Kind.EMAIL, "ben@example.org"),
                                "ben@example.org",
                                new Offer(
                                        Role.MEMBER,
                                        Weight.parse("7").orElseThrow(),
                                        "",
                                        "Ben",
                                        null)));
        assertThat(read("handle\nada\n").lines()).hasSize(1);
    }

    @Test
    void everyBadLineIsNamed() {
        assertThat(
                        refusal(
                                        "email,role,weight\nada,,\nben@example.org,king,\ncay@example.org,,-1\n")
                                .problem()
                                .errors())
                .extracting(FieldError::field, FieldError::rule)
                .containsExactly(
                        tuple("line 2", "email"),
                        tuple("line 3", "role"),
                        tuple("line 4", "weight"));
    }

    @Test
    void aRepeatedPersonIsNamedTogetherWithAllOtherMistakes() {
        ProblemException refused =
                refusal(
                        "email,role,weight\nada@example.org,king,x\nben@example.org,,\nADA@example.org,,\n");

        assertThat(refused.problem().errors())
                .extracting(FieldError::field, FieldError::rule)
                .containsExactly(
                        tuple("line 2", "role"),
                        tuple("line 2", "weight"),
                        tuple("line 4", "unique"));
        assertThat(refused.problem().errors().getLast().message()).endsWith(" as line 2");
        assertThat(refused.problem().detail())
                .startsWith("No invitation was sent: 2 lines cannot be used.");
    }

    @Test
    void columnsThatAreNotReadAreNamed() throws IOException {
        assertThat(read("Name;E-Mail;Gewicht;\nAda;ada@example.org;7;\n").ignoredColumns())
                .containsExactly("Gewicht");
        assertThat(read("Name;Handle;Language\nAda;ada;de\n").ignoredColumns())
                .containsExactly("Name", "Language");
    }

    @Test
    void aLanguageIsATagOrItsName() throws IOException {
        assertThat(
                        read("email,language\na@x.org,DE_ch\nb@x.org,Deutsch\nc@x.org,french\nd@x.org,العربية\ne@x.org,\n")
                                .lines())
                .extracting(line -> line.offer().locale())
                .containsExactly("de-CH", "de", "fr", "ar", null);
    }

    @Test
    void aBadNameOrLanguageIsNamed() {
        assertThat(
                        refusal(
                                        "email,name,language\na@x.org,%s,\nb@x.org,Ben,Germn\n"
                                                .formatted("a".repeat(101)))
                                .problem()
                                .errors())
                .extracting(FieldError::field, FieldError::rule)
                .containsExactly(tuple("line 2", "name"), tuple("line 3", "language"));
    }

    @Test
    void aWeightIsNotCutAtAComma() {
        assertThat(refusal("email,weight\nada@example.org,1,000\n").problem().errors())
                .extracting(FieldError::field, FieldError::rule)
                .containsExactly(tuple("line 2", "columns"));
    }

    @Test
    void aTableNeedsOneColumnWithPeopleAndALine() {
        assertThat(refusal("name,weight\nada,1\n").problem().errors().getFirst().field())
                .isEqualTo("line 1");
        assertThat(refusal("email,handle\nada@example.org,ada\n").problem().status())
                .isEqualTo(400);
        assertThat(refusal("email\n").problem().errors().getFirst().field()).isEqualTo("line 2");
        assertThat(refusal("").problem().status()).isEqualTo(400);
    }

    @Test
    void aTableHasALimit() {
        assertThat(
                        refusal("handle\n" + "ada\n".repeat(GuestTable.MAX_LINES + 1))
                                .problem()
                                .status())
                .isEqualTo(413);
    }

    private static GuestList read(String csv) throws IOException {
        return GuestTable.read(new ByteArrayInputStream(csv.getBytes(UTF_8)), null);
    }

    private static ProblemException refusal(String csv) {
        return catchThrowableOfType(ProblemException.class, () -> read(csv));
    }
}
