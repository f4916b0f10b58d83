package com.rechain.dao.e2e.people;

import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.mail.Language;
import com.rechain.dao.e2e.people.mail.Letter;
import com.rechain.dao.e2e.people.mail.Letterbox;
import com.rechain.dao.e2e.people.mail.MailedPage;
import com.rechain.dao.e2e.people.mail.Words;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Vote;
import com.rechain.dao.e2e.support.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A vote of all members. The manager reminds them while half of them have not voted, and it ends
 * with the ballot that decides it.
 */
final class Decision {
    private static final Duration A_DAY = Duration.ofDays(1);

    private final Letterbox letters;
    private final Map<Person, SignedIn> members;
    private final Vote vote;

    /**
     * Opens the vote.
     *
     * @param members the manager first
     */
    Decision(Association association, Letterbox letters, Map<Person, SignedIn> members) {
        this.letters = letters;
        this.members = members;
        this.vote =
                new Community(
                                association.id(),
                                association.manager(),
                                List.copyOf(members.values()))
                        .openDraft(
                                A_DAY,
                                Map.of(
                                        "title",
                                        "Wollen wir einen Brunnen bohren?",
                                        "rules",
                                        Community.UNTIL_DECIDED));
    }

    /** All are told of the vote, late voters are reminded, and all are told of the result. */
    void isMade() {
        List<Person> voters = new ArrayList<>(members.keySet());
        Person manager = voters.removeFirst();
        Map<Person, Integer> choices = balanced(voters);
        List<Person> early = voters.subList(0, voters.size() / 2);
        List<Person> late = new ArrayList<>(voters.subList(early.size(), voters.size()));

        letters.awaitAll(members.keySet(), Words.VOTE_OPENED);
        // The end is in the time zone of the space.
        assertThat(
                        letters.await(manager.address(), Words.VOTE_OPENED.in(manager.language()))
                                .text())
                .contains("(Ortszeit ");
        Together.each(early, voter -> cast(voter, choices.get(voter)));
        Person unsubscribed = late.removeFirst();
        unsubscribe(unsubscribed);
        members.get(manager).api().post(vote.path() + "/turnout/reminders", Map.of()).orFail();
        letters.awaitAll(late, Words.VOTE_ENDS_SOON);
        late.add(unsubscribed);
        Together.each(late, voter -> cast(voter, choices.get(voter)));
        assertThat(read("state")).isEqualTo("ACTIVE");
        cast(manager, Vote.FOR);

        assertThat(vote.result().text("outcome")).isEqualTo("SUCCEEDED");
        List<Person> told = new ArrayList<>(members.keySet());
        told.remove(unsubscribed);
        letters.awaitAll(told, Words.ACCEPTED);
        assertThat(letters.has(unsubscribed, Words.ACCEPTED)).isFalse();
        assertThat(early).noneMatch(voter -> letters.has(voter, Words.VOTE_ENDS_SOON));
        assertThat(members.keySet())
                .flatExtracting(member -> letters.to(member.address()))
                .flatExtracting(Letter::links)
                .allMatch(link -> link.startsWith(Platform.publicUrl() + "/"));
    }

    /** The files have a row for each ballot with the weight that the person was invited with. */
    void isExported() {
        String ballots = vote.path() + "/ballots/export";
        Download table =
                Waiting.until(
                        () -> Download.of(ballots), file -> file.lines().size() >= members.size());
        Download workbook = Download.of(ballots + "?format=xlsx");

        Map<String, String> weights = new HashMap<>();
        members.forEach((member, account) ->
                weights.put(account.id().toString(), Integer.toString(member.weight())));
        Map<String, String> exported = new HashMap<>();
        for (String line : table.lines()) {
            String[] cells = line.split(",", -1);
            exported.put(cells[0], cells[3]);
        }
        assertThat(table.lines()).hasSameSizeAs(members.keySet());
        assertThat(exported).isEqualTo(weights);
        assertThat(workbook.rows()).hasSameSizeAs(members.keySet());
        assertThat(checksum(ballots + "/checksum")).contains(table.sha256());
        assertThat(checksum(ballots + "/checksum?format=xlsx")).contains(workbook.sha256());
        assertThat(Download.of(vote.path() + "/result/export").lines()).hasSize(3);
    }

    private Reply cast(Person voter, int choice) {
        return vote.cast(members.get(voter), choice).orFail();
    }

    private void unsubscribe(Person person) {
        Language language = person.language();
        String link =
                letters.await(person.address(), Words.VOTE_OPENED.in(language))
                        .link(Words.UNSUBSCRIBE_LINK.in(language));
        new MailedPage(link).unsubscribeFromAll().orFail();
    }

    private String read(String field) {
        return Platform.anyone().get(vote.path()).orFail().text(field);
    }

    private static String checksum(String path) {
        return Platform.anyone().get(path).orFail().body();
    }

    /** Choices that leave the outcome open until the last member votes. */
    private static Map<Person, Integer> balanced(List<Person> voters) {
        Map<Person, Integer> choices = new HashMap<>();
        int lead = 0;
        for (Person voter :
                voters.stream()
                        .sorted(Comparator.comparingInt(Person::weight).reversed())
                        .toList()) {
            boolean inFavour = lead <= 0;
            choices.put(voter, inFavour ? Vote.FOR : Vote.AGAINST);
            lead += inFavour ? voter.weight() : -voter.weight();
        }
        return choices;
    }
}
