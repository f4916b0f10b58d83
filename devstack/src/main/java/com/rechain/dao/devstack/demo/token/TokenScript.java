package com.rechain.dao.devstack.demo.token;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code token-demo.json}.
 *
 * @param founding the request that founds the space, without its token
 * @param delegates the names of the holders who have an account, and to whom others delegate
 */
record TokenScript(Map<String, String> founding, List<String> delegates, List<Vote> votes) {

    /**
     * @param draft the request that writes the proposal, without space and end
     * @param lasts the time voting is open, ISO 8601
     */
    record Vote(Map<String, Object> draft, String lasts, List<Ballot> ballots) {}

    /**
     * @param by the name of a delegate, or {@code holder 1} to {@code holder 40}
     */
    record Ballot(String by, Object choice, @Nullable String reason) {}

    static TokenScript shipped() {
        try (InputStream in = TokenScript.class.getResourceAsStream("token-demo.json")) {
            return new ObjectMapper().readValue(in, TokenScript.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
