package com.rechain.dao.e2e.people.mail;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.devstack.client.ApiClient;
import com.rechain.dao.e2e.support.Platform;
import com.rechain.dao.e2e.support.Waiting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The mails that the platform has sent over SMTP, by the address that they were sent to. */
public final class Letterbox {
    private final ApiClient caught = ApiClient.of(Platform.mailUrl());
    private final Map<String, List<Letter>> letters = new HashMap<>();
    private int last;

    /** All letters to {@code address} so far, the oldest first. */
    public synchronized List<Letter> to(String address) {
        JsonNode newestFirst =
                caught.get("/mails.json?after=" + last).orFail().json().path("mails");
        for (int i = newestFirst.size() - 1; i >= 0; i--) {
            JsonNode mail = newestFirst.get(i);
            Letter letter = Letter.of(mail);
            letter.to()
                    .forEach(to -> letters.computeIfAbsent(to, _ -> new ArrayList<>()).add(letter));
            last = mail.path("number").asInt();
        }
        return List.copyOf(letters.getOrDefault(address, List.of()));
    }

    /** The first letter to {@code address} that says {@code words}, as soon as it is there. */
    public Letter await(String address, String words) {
        return find(address, words)
                .orElseGet(() ->
                        Waiting.until(() -> find(address, words), Optional::isPresent)
                                .orElseThrow());
    }

    /** Waits until each of these people has a letter with these words in their language. */
    public void awaitAll(Collection<? extends Addressee> people, Words words) {
        people.forEach(person -> await(person.address(), words.in(person.language())));
    }

    /** Whether a person has a letter with these words. */
    public boolean has(Addressee person, Words words) {
        return find(person.address(), words.in(person.language())).isPresent();
    }

    private Optional<Letter> find(String address, String words) {
        return to(address).stream().filter(letter -> letter.says(words)).findFirst();
    }
}
