package com.rechain.dao.devstack.demo;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.devstack.launch.ResourceFiles;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of the demo, read from {@code demo.json}. People see the first space first.
 *
 * @param password the password of all people
 */
public record DemoScript(
        String password, SignInAccounts signIn, List<Person> people, List<SpaceScript> spaces) {

    /**
     * The handles of the accounts that {@code ./dao up} offers for signing in. The demo casts their
     * ballots only in short votes, and leaves the others for the user.
     *
     * @param admin an owner or admin of the first space
     * @param operator an operator of the platform
     */
    public record SignInAccounts(String member, String admin, String operator) {
        List<String> handles() {
            return List.of(member, admin, operator);
        }
    }

    /**
     * A person with an account.
     *
     * @param locale the language of mails to them; null for English
     */
    public record Person(String handle, String displayName, @Nullable String locale) {
        public String email() {
            return DemoScript.email(handle);
        }
    }

    /** The demo in {@code demo.json}. */
    public static DemoScript shipped() {
        return read(ResourceFiles.text(DemoScript.class, "demo.json"));
    }

    /** Reads a script in the format of {@code demo.json}. */
    public static DemoScript read(String json) {
        try {
            return new ObjectMapper().readValue(json, DemoScript.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Not a script of a demo: " + e.getMessage(), e);
        }
    }

    public static String email(String handle) {
        return handle + "@example.org";
    }

    /** This script with its first space only, for uses that need some data quickly. */
    public DemoScript firstSpaceOnly() {
        return new DemoScript(password, signIn, people, spaces.subList(0, 1));
    }
}
