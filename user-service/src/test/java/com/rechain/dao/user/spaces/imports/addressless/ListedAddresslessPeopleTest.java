package com.rechain.dao.user.spaces.imports.addressless;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.user.spaces.core.register.MemberDetails;
import com.rechain.dao.user.spaces.imports.list.LeftOut;
import com.rechain.dao.user.spaces.imports.list.Lists;
import com.rechain.dao.user.spaces.imports.list.PeopleList;
import com.rechain.dao.user.spaces.imports.list.upload.ListPurpose;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A later list gives no one a second vote, and takes no one's address. */
class ListedAddresslessPeopleTest {
    private final List<KnownPerson> addressless = new ArrayList<>();
    private final List<KnownPerson> others = new ArrayList<>();
    private final Map<UUID, MemberDetails> details = new HashMap<>();

    @Test
    void theFirstRowOfAnAddressIsInvited() {
        assertThat(read("Dora Lind;d@x.org", "Eva Lind;D@x.org", "Finn Ost;-"))
                .containsExactly("invite Dora Lind", "add Eva Lind", "add Finn Ost");
    }

    @Test
    void anAddressStaysWithThePersonWhomTheSpaceKnowsByIt() {
        others.add(person("Dora Lind", "d@x.org", null));
        addressless.add(person("Eva Lind", "d@x.org", null));

        assertThat(read("Carl Lind;d@x.org", "Dora Lind;d@x.org"))
                .containsExactly("invite Dora Lind", "add Carl Lind");
        assertThat(read("Carl Lind;d@x.org")).containsExactly("add Carl Lind", "?other");
        assertThat(read("Eva Lind;d@x.org", "Carl Lind;d@x.org"))
                .containsExactly("add Carl Lind", "member Eva Lind", "?other");
        assertThat(read("Eva Lind;d@x.org")).containsExactly("member Eva Lind");
    }

    @ParameterizedTest
    @CsvSource({
        "Dora Lind,Lind Dora,false",
        "dora,Dora Lind,false",
        "'',Dora Lind,false",
        "D. Lind,Dora Lind,true",
        "Dora Lind,Dr. Dora Lind,true",
        "Sunny,Dora Lind,true"
    })
    void theHolderMayHaveAnotherSpelling(String known, String listed, boolean isAsked) {
        others.add(person(known, "dora@x.org", null));

        assertThat(read(listed + ";dora@x.org"))
                .isEqualTo(
                        isAsked
                                ? List.of("invite " + listed, "?same")
                                : List.of("invite " + listed));
    }

    @ParameterizedTest
    @CsvSource({
        "Hans Müller,Hans Mueller",
        "Eva Strauß,EVA STRAUSS",
        "Zoë Ost,'Ost, Zoe'",
        "Søren Berg,Soeren Berg",
        "فاطمة أحمد,فاطمه احمد"
    })
    void membersAreFoundInAnySpelling(String known, String listed) {
        addressless.add(person(known, null, null));

        assertThat(read(listed + ";-")).containsExactly("member " + listed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Dr. Hans Peter Müller",
                "Herr Hans Müller Peter",
                "Hans Müller",
                "H. Müller",
                "Hanspeter Müller"
            })
    void aSimilarNameGivesNoSecondVote(String listed) {
        addressless.add(person("Hans Peter Müller", null, null));

        assertThat(read(listed + ";-")).containsExactly("namesake");
        assertThat(read(listed + ";h@x.org")).containsExactly("doubt " + listed);
    }

    @Test
    void aSonIsAddedBesideHisFather() {
        addressless.add(person("Hans Müller", null, "17"));
        others.add(person("Ida Berg", "i@x.org", null));

        assertThat(read("Hans Müller jun.;-", "Hans Müller;-"))
                .containsExactly("add Hans Müller jun.", "member Hans Müller");
        assertThat(read("Hans Müller jun.;-;42")).containsExactly("add Hans Müller jun.");
        assertThat(read("Hans Müller;-;42")).containsExactly("add Hans Müller", "?other");
        assertThat(read("Ida Berg;-")).containsExactly("namesake");
    }

    @Test
    void aMemberNumberFindsAPersonWhoseNameOrAddressHasChanged() {
        addressless.add(person("Eva Strauß", null, "0017"));
        others.add(person("Ida Berg", "i@x.org", "18"));

        assertThat(read("Eva Berger;-;17")).containsExactly("rename Eva Berger", "?same");
        assertThat(read("Tom Vos;-;17")).containsExactly("add Tom Vos", "?other");
        assertThat(read("Ida Berg;new@x.org;18")).containsExactly("doubt Ida Berg");
    }

    @Test
    void namesakesAtOneAddressKeepTheirPlaces() {
        others.add(person("Hans Müller", "m@x.org", "17"));
        addressless.add(person("Hans Müller", "m@x.org", "42"));

        PeopleList list = list("Hans Müller;m@x.org;42", "Hans Müller;m@x.org;17");
        ListedAddresslessPeople people =
                new ListedAddresslessPeople(new PersonMatcher(list, details), addressless, others);

        assertThat(people.members())
                .extracting(member -> member.line().row().number())
                .containsExactly(2);
        assertThat(list.lines()).extracting(line -> line.row().number()).containsExactly(3);
    }

    @Test
    void aFormerMemberIsNotAddedAgain() {
        addressless.add(new KnownPerson(UUID.randomUUID(), "Gus Ost", null, false));

        assertThat(read("Gus Ost;-")).containsExactly("removed");
    }

    @Test
    void aPartnerWithAnAddressElsewhereIsAMistake() {
        assertThat(read("Dora Lind;d@x.org", "Eva Lind;d@x.org", "Eva Lind;e@x.org"))
                .containsExactly("invite Dora Lind", "invite Eva Lind", "same-name");
    }

    @Test
    void theLimitsAreNamed() {
        assertThat(read(rows(AddresslessMembers.MAX_SHARING + 2, "d@x.org")))
                .containsOnlyOnce("shared-often");
        assertThat(read(rows(ListedAddresslessPeople.MAX_NEW_MEMBERS + 1, "-")))
                .containsOnlyOnce("next-list");
    }

    private static String[] rows(int count, String address) {
        return IntStream.range(0, count)
                .mapToObj(i -> "Person" + i + ";" + address)
                .toArray(String[]::new);
    }

    private KnownPerson person(String name, @Nullable String address, @Nullable String number) {
        KnownPerson person = new KnownPerson(UUID.randomUUID(), name, address, true);
        details.put(person.id(), new MemberDetails(number, null));
        return person;
    }

    private static PeopleList list(String... rows) {
        return Lists.read(
                ("Name;Email;Member no.\n" + String.join("\n", rows))
                        .getBytes(StandardCharsets.UTF_8),
                ListPurpose.INVITATIONS,
                Lists.options("addressless=true", "guess=true"),
                0);
    }

    private List<String> read(String... rows) {
        PeopleList list = list(rows);
        ListedAddresslessPeople people =
                new ListedAddresslessPeople(new PersonMatcher(list, details), addressless, others);
        return Stream.of(
                        list.lines().stream()
                                .map(line ->
                                        (people.mayBeMember(line) ? "doubt " : "invite ")
                                                + line.name()),
                        people.newMemberLines().stream().map(line -> "add " + line.name()),
                        people.members().stream()
                                .map(one ->
                                        (one.newName() == null ? "member " : "rename ")
                                                + one.line().name()),
                        list.leftOut().stream().map(LeftOut::rule),
                        list.questions().stream()
                                .map(question -> String.valueOf(question.chosen()))
                                .filter(answer -> answer.startsWith("person"))
                                .map(answer -> answer.endsWith("USE") ? "?other" : "?same"))
                .flatMap(part -> part)
                .toList();
    }
}
