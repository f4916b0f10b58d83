package com.rechain.dao.user.spaces.addressless;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.platform.domain.weight.WeightScale;
import com.rechain.dao.user.spaces.list.LeftOut;
import com.rechain.dao.user.spaces.list.ListOptions;
import com.rechain.dao.user.spaces.list.ListPurpose;
import com.rechain.dao.user.spaces.list.ListReader;
import com.rechain.dao.user.spaces.list.PeopleList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ListNewcomersTest {

    private final List<KnownPerson> addressless = new ArrayList<>();
    private final List<KnownPerson> others = new ArrayList<>();

    @Test
    void theFirstRowOfAnAddressIsInvited() throws IOException {
        assertThat(read("Dora Lind;d@x.org", "Eva Lind;D@x.org", "Finn;"))
                .containsExactly("invite Dora Lind", "add Eva Lind", "add Finn");
    }

    @Test
    void anAddressStaysWithThePersonWhomTheSpaceKnowsByIt() throws IOException {
        others.add(person("Dora Lind", "d@x.org", true));

        assertThat(read("Eva Lind;d@x.org", "Dora Lind;d@x.org"))
                .containsExactly("invite Dora Lind", "add Eva Lind");
    }

    @Test
    void knownPeopleAreFoundInAnyOrderAndSpelling() throws IOException {
        addressless.addAll(
                List.of(
                        person("Eva Lind", "d@x.org", true),
                        person("Zoë Ost", null, true),
                        person("Gus", null, false)));

        assertThat(read("LIND, Eva;d@x.org", "Dora Lind;d@x.org", "Ost Zoe;d@x.org", "Gus;"))
                .containsExactly("invite Dora Lind", "joined", "joined", "removed");
    }

    @Test
    void anAddressThatComesOrGoesGivesNoSecondVote() throws IOException {
        addressless.add(person("Finn", null, true));
        others.add(person("Ida", "i@x.org", true));

        assertThat(read("Finn;f@x.org", "Ida;")).containsExactly("doubt Finn", "namesake");
    }

    @Test
    void twoPeopleOfOneNameAreAMistake() throws IOException {
        assertThat(read("Finn;", "Finn;")).containsExactly("add Finn", "same-name");
    }

    @Test
    void theLimitsAreNamed() throws IOException {
        assertThat(read(rows(AddresslessMembers.MAX_SHARING + 2, "d@x.org")))
                .containsOnlyOnce("shared-often");
        assertThat(read(rows(ListNewcomers.MAX_LINES + 1, ""))).containsOnlyOnce("next-list");
    }

    private static String[] rows(int count, String address) {
        return IntStream.range(0, count)
                .mapToObj(i -> "Person" + i + ";" + address)
                .toArray(String[]::new);
    }

    private static KnownPerson person(String name, @Nullable String address, boolean isCurrent) {
        return new KnownPerson(UUID.randomUUID(), name, address, isCurrent);
    }

    private List<String> read(String... rows) throws IOException {
        PeopleList list =
                ListReader.read(
                        ("Name;Email\n" + String.join("\n", rows)).getBytes(StandardCharsets.UTF_8),
                        ListPurpose.INVITATIONS,
                        ListOptions.NONE.withAddressless(true),
                        new WeightScale(0, null),
                        LocalDate.EPOCH);
        ListNewcomers newcomers = new ListNewcomers(list, addressless, others);
        return Stream.of(
                        list.lines().stream()
                                .map(line ->
                                        (newcomers.mayBeMember(line) ? "doubt " : "invite ")
                                                + line.name()),
                        newcomers.lines().stream().map(line -> "add " + line.name()),
                        list.leftOut().stream().map(LeftOut::rule))
                .flatMap(part -> part)
                .toList();
    }
}
