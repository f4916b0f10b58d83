package com.rechain.dao.e2e.people;

import com.rechain.dao.devstack.client.Reply;
import com.rechain.dao.devstack.client.SignedIn;
import com.rechain.dao.e2e.people.mail.Addressee;
import com.rechain.dao.e2e.people.mail.Language;
import com.rechain.dao.e2e.people.mail.Letterbox;
import com.rechain.dao.e2e.people.mail.MailedPage;
import com.rechain.dao.e2e.people.mail.Words;
import com.rechain.dao.e2e.support.Community;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Waiting;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A person who belongs to the association, or would like to.
 *
 * @param weight how many votes they are to have
 */
record Person(String name, String handle, int weight, Language language) implements Addressee {
    private static final List<String> FIRST_NAMES =
            List.of("Jörg", "Änne", "François", "Özgür", "Zoë", "Käthe", "Günter");
    private static final List<String> LAST_NAMES =
            List.of("Müller", "Groß", "Lefèvre", "Schäfer", "Böhm");

    /** So many people. Every fifth speaks French, and every tenth is to have three votes. */
    static List<Person> some(int count) {
        String prefix = Community.freshHandle() + "-";
        return IntStream.range(0, count)
                .mapToObj(i ->
                        new Person(
                                FIRST_NAMES.get(i % FIRST_NAMES.size())
                                        + " "
                                        + LAST_NAMES.get(i % LAST_NAMES.size()),
                                prefix + i,
                                i % 10 == 9 ? 3 : 1,
                                i % 5 == 3 ? Language.FRENCH : Language.GERMAN))
                .toList();
    }

    @Override
    public String address() {
        return handle + "@example.org";
    }

    /** What the manager writes to this person. */
    String greeting() {
        return "Schöne Grüße, " + name + "!";
    }

    /** Creates an account on the page of an invitation, which also accepts it, and signs in. */
    SignedIn joins(String link) {
        new MailedPage(link)
                .press(
                        Map.of(
                                "displayName",
                                name,
                                "handle",
                                handle,
                                "locale",
                                language.tag(),
                                "password",
                                Community.PASSWORD))
                .orFail();
        return signsIn();
    }

    /**
     * Registers without an invitation, confirms the address by the link in the mail, and signs in.
     */
    SignedIn registers(Letterbox letters) {
        Platform.anyone()
                .post(
                        "/api/v1/auth/register",
                        Map.of(
                                "email",
                                address(),
                                "handle",
                                handle,
                                "displayName",
                                name,
                                "password",
                                Community.PASSWORD,
                                "locale",
                                language.tag()))
                .orFail();
        String confirm = Words.CONFIRM_LINK.in(language);
        new MailedPage(letters.await(address(), confirm).link(confirm)).press(Map.of()).orFail();
        return signsIn();
    }

    private SignedIn signsIn() {
        return SignedIn.signIn(Platform.anyone(), address(), Community.PASSWORD);
    }

    /** Declines the invitation that the app shows. */
    static void declines(SignedIn account) {
        String invitations = "/api/v1/users/me/invitations";
        Reply waiting =
                Waiting.until(
                        () -> account.api().get(invitations).orFail(),
                        reply -> reply.json().at("/items/0").isObject());
        String id = waiting.json().at("/items/0/id").asText();
        account.api().post(invitations + "/" + id + "/decline", Map.of()).orFail();
    }
}
