package com.rechain.dao.e2e.simulation.check;

import com.rechain.dao.e2e.simulation.model.Breach;
import com.rechain.dao.e2e.simulation.model.Count;
import com.rechain.dao.e2e.simulation.model.Meeting;
import com.rechain.dao.e2e.simulation.model.Model;
import com.rechain.dao.e2e.simulation.model.Name;
import com.rechain.dao.e2e.simulation.model.Poll;
import com.rechain.dao.e2e.simulation.model.Rule;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The mails with results, to the members who have never left. */
record MailCheck(Pages pages, Model model) {
    private static final Map<String, String> OUTCOMES =
            Map.of(Count.NO_QUORUM, "Too few voted", "TIED", "ended in a tie");

    void all() {
        for (Name name : model.steady) {
            model.polls.stream()
                    .filter(poll ->
                            poll.meeting == null
                                    && poll.state == Poll.State.COUNTED
                                    && !poll.ballots.isEmpty())
                    .forEach(poll ->
                            requireOutcome(mail(name, "See the result:\\s+\\S+" + poll.id), poll));
            model.meetings.stream()
                    .filter(meeting -> meeting.state == Meeting.State.FINISHED)
                    .forEach(meeting ->
                            results(mail(name, "(?s)Results: .*" + meeting.id), meeting, name));
        }
    }

    private void results(String text, Meeting meeting, Name name) {
        List<Poll> counted =
                meeting.polls.stream().filter(poll -> !poll.countsForNothing()).toList();
        counted.forEach(poll -> requireOutcome(text, poll));
        List<Name> casters =
                counted.stream()
                        .flatMap(poll -> poll.carrier(name).map(poll.castBy::get).stream())
                        .toList();
        int own = Collections.frequency(casters, name);
        Rule.AGREEMENT.requireSame(
                "a member's own ballots and those by proxy, in the mail",
                Pages.values(
                        name,
                        times(text, "You voted online"),
                        times(text, "voted with your proxy")),
                Pages.values(name, own, casters.size() - own));
        Rule.AGREEMENT.requireSame(
                "the number of rejections in the mail",
                times(text, "Rejected."),
                counted.stream().filter(poll -> words(poll).equals(List.of("Rejected."))).count());
    }

    private static void requireOutcome(String text, Poll poll) {
        Rule.AGREEMENT.require(
                words(poll).stream().allMatch(text::contains),
                "the outcome in a mail",
                words(poll) + " is not in " + text);
    }

    private static List<String> words(Poll poll) {
        Count count = Count.of(poll);
        if (OUTCOMES.containsKey(count.outcome())) {
            return List.of(OUTCOMES.get(count.outcome()));
        }
        if (!poll.question.terms().isElection()) {
            return List.of(count.winners().isEmpty() ? "Rejected." : "Accepted.");
        }
        return count.winners().isEmpty()
                ? List.of("No one was elected")
                : List.of(
                        "Elected: "
                                + count.winners().stream()
                                        .max(Comparator.comparing(poll::score))
                                        .orElseThrow());
    }

    /** One mail can tell of several votes. */
    private String mail(Name name, String pattern) {
        return pages.club.mailsTo(name).stream()
                .map(letter -> letter.subject() + "\n" + letter.text())
                .filter(Pattern.compile(pattern).asPredicate())
                .findFirst()
                .orElseThrow(() ->
                        new Breach(
                                Rule.AGREEMENT,
                                "the mail with the result is missing",
                                name + " " + pattern));
    }

    private static long times(String text, String words) {
        return Pattern.compile(words, Pattern.LITERAL).matcher(text).results().count();
    }
}
