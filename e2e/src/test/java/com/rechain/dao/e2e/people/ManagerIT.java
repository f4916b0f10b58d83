package com.rechain.dao.e2e.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.mail.Language;
import com.rechain.dao.e2e.people.mail.Letter;
import com.rechain.dao.e2e.people.mail.Letterbox;
import com.rechain.dao.e2e.people.mail.MailedPage;
import com.rechain.dao.e2e.people.mail.Words;
import com.rechain.dao.e2e.support.Waiting;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An association of 300 people is founded and decides something, as its manager and its members see
 * it: by real mails and their links, and by the routes of the web app. All 300 have accounts of
 * their own, and all vote.
 */
class ManagerIT {
    private static final int MEMBERS = 300;

    private final Letterbox letters = new Letterbox();

    /** Everyone who is a member by now, the manager first. */
    private final Map<Person, SignedIn> members = new LinkedHashMap<>();

    @Test
    void threeHundredPeopleJoinByMailAndDecide() throws SQLException {
        List<Person> others = new ArrayList<>(Person.some(MEMBERS + 4));
        Person manager = others.removeFirst();
        List<Person> withAccount = take(others, 8);
        List<Person> declining = take(others, 3);
        List<Person> asking = take(others, 6);
        List<Person> hesitating = take(others, 6);

        members.put(manager, manager.registers(letters));
        Association association = Association.founded(members.get(manager));
        Map<Person, SignedIn> accounts =
                Together.each(
                        Stream.of(withAccount, declining, asking).flatMap(List::stream).toList(),
                        person -> person.registers(letters));

        invite(
                association,
                Stream.of(others, withAccount, declining, hesitating)
                        .flatMap(List::stream)
                        .toList());
        members.putAll(Together.each(others, person -> join(person, manager)));
        withAccount.forEach(person -> members.put(person, accept(person, accounts.get(person))));
        declining.forEach(person -> Person.declines(accounts.get(person)));
        inviteAgain(association, hesitating, manager);
        admitAllButTheLast(association, asking, accounts);

        Map<String, Integer> weights = new HashMap<>();
        members.keySet().forEach(member -> weights.put(member.handle(), member.weight()));
        assertThat(weights).hasSize(MEMBERS);
        assertThat(Waiting.until(association::weights, found -> found.size() >= MEMBERS))
                .isEqualTo(weights);

        Decision decision = new Decision(association, letters, members);
        decision.isMade();
        decision.isExported();
        assertThatNoMailCameTwice(association, hesitating);
    }

    /** A list with mistakes invites none of them, and a list that is sent twice invites once. */
    private static void invite(Association association, List<Person> people) {
        GuestFile list = GuestFile.of(people);
        String repeated = people.getFirst().address().toUpperCase(Locale.ROOT);
        GuestFile mistaken =
                list.with(3, "@", " at ").with(9, ";;", ";zwei;").and("Noch einmal;" + repeated);

        Reply refused = association.invites(mistaken.unicode());

        assertThat(refused.status()).isEqualTo(400);
        List<String> mistakes = new ArrayList<>();
        for (JsonNode error : refused.json().path("errors")) {
            mistakes.add(error.path("field").asText() + ": " + error.path("rule").asText());
        }
        assertThat(mistakes)
                .containsExactly(
                        "line 3: email",
                        "line 9: weight",
                        "line " + (people.size() + 2) + ": unique");
        assertThat(association.invitations("PENDING")).isEmpty();

        JsonNode sent = association.invites(list.windows()).orFail().json();
        assertThat(sent.path("invited").asInt()).isEqualTo(people.size());
        assertThat(sent.path("ignoredColumns")).isEmpty();
        JsonNode again = association.invites(list.windows()).orFail().json();
        assertThat(again.path("alreadyInvited").asInt()).isEqualTo(people.size());
    }

    /** Someone without an account gets the invitation in the language of the manager. */
    private SignedIn join(Person person, Person manager) {
        String link = Words.INVITATION_LINK.in(manager.language());
        Letter invitation = letters.await(person.address(), link);
        assertThat(invitation.text()).contains(manager.name() + " lädt", person.greeting());
        return person.joins(invitation.link(link));
    }

    /** Someone with an account gets it in their own language, and only presses the button. */
    private SignedIn accept(Person person, SignedIn account) {
        Language language = person.language();
        String link = Words.INVITATION_LINK.in(language);
        new MailedPage(letters.await(person.address(), link).link(link)).press(Map.of()).orFail();
        return account;
    }

    /** The manager sees who has not answered. The second mail replaces the link in the first. */
    private void inviteAgain(Association association, List<Person> hesitating, Person manager)
            throws SQLException {
        List<JsonNode> waiting =
                Waiting.until(
                        () -> association.invitations("PENDING"),
                        found -> found.size() == hesitating.size());
        assertThat(association.sendsAgain(waiting.getFirst()).status()).isEqualTo(429);
        association.letAnHourPass();
        waiting.forEach(invitation -> association.sendsAgain(invitation).orFail());

        String link = Words.INVITATION_LINK.in(manager.language());
        for (Person person : hesitating) {
            List<Letter> both =
                    Waiting.until(() -> letters.to(person.address()), found -> found.size() == 2);
            MailedPage first = new MailedPage(both.getFirst().link(link));
            assertThat(first.open().status()).isEqualTo(410);
            members.put(person, person.joins(both.getLast().link(link)));
        }
    }

    private void admitAllButTheLast(
            Association association, List<Person> asking, Map<Person, SignedIn> accounts) {
        for (Person person : asking) {
            SignedIn account = accounts.get(person);
            Reply refused = account.api().post(association.path() + "/join", Map.of());
            assertThat(refused.text("code")).isEqualTo("joining-by-request");
            account.api()
                    .post(
                            association.path() + "/join-requests",
                            Map.of("message", "Ich wohne nebenan."))
                    .orFail();
        }
        assertThat(Waiting.until(association::requests, found -> found.size() == asking.size()))
                .isEqualTo(asking.stream().map(Person::handle).toList());
        for (Person person : asking.subList(0, asking.size() - 1)) {
            association.admits(person, accounts.get(person));
            members.put(person, accounts.get(person));
        }
        association.refuses(accounts.get(asking.getLast()));
    }

    private void assertThatNoMailCameTwice(Association association, List<Person> invitedTwice) {
        for (Person member : members.keySet()) {
            List<String> subjects =
                    new ArrayList<>(
                            letters.to(member.address()).stream().map(Letter::subject).toList());
            if (invitedTwice.contains(member)) {
                subjects.remove("Einladung: " + association.name());
            }
            assertThat(subjects).as(member.address()).doesNotHaveDuplicates();
        }
    }

    /** Removes the first people of a list, and returns them. */
    private static List<Person> take(List<Person> people, int count) {
        List<Person> first = people.subList(0, count);
        List<Person> taken = List.copyOf(first);
        first.clear();
        return taken;
    }
}
