package com.rechain.dao.voting.log.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rechain.dao.platform.request.HttpCalls;
import com.rechain.dao.tally.log.MerkleProofs;
import com.rechain.dao.tally.log.Subtrees;
import com.rechain.dao.tally.note.NoteKey;
import com.rechain.dao.tally.note.SignedNote;
import com.rechain.dao.voting.log.store.SignedCheckpoint;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks one witness, another party's server, to cosign the public log. Not thread-safe. */
final class WitnessClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE_BYTES = 16_384;
    private static final Pattern SETTING = Pattern.compile("(\\S+) +(https?://\\S+?)/*");

    private final NoteKey key;
    private final URI url;

    /** The log size that the witness cosigned last, as far as this instance knows. */
    private long cosignedSize;

    private WitnessClient(NoteKey key, URI url) {
        this.key = key;
        this.url = url;
    }

    /** The result of a request. */
    sealed interface Outcome {
        record Cosigned(SignedNote.Line signature) implements Outcome {}

        /** The witness has a later checkpoint: from another instance, or one that the log lost. */
        record Ahead(long size) implements Outcome {}

        record Failed(String why) implements Outcome {}
    }

    /**
     * Parses the configuration of a witness.
     *
     * @param setting a verifier key, a space and a URL
     * @throws IllegalArgumentException if it has another form
     */
    static WitnessClient of(String setting) {
        Matcher parts = SETTING.matcher(setting.strip());
        Optional<NoteKey> key = parts.matches() ? NoteKey.parse(parts.group(1)) : Optional.empty();
        if (key.isEmpty()) {
            throw new IllegalArgumentException(
                    "DAO_PUBLIC_LOG_WITNESSES: \"%s\" is no witness. Give its verifier key (name+id+key), a space, and its address with https://."
                            .formatted(setting));
        }
        return new WitnessClient(
                key.get().forCosignatures(), URI.create(parts.group(2) + "/add-checkpoint"));
    }

    String name() {
        return key.name();
    }

    NoteKey key() {
        return key;
    }

    Outcome cosign(HttpClient http, SignedCheckpoint signed, Subtrees tree)
            throws InterruptedException {
        try {
            HttpResponse<String> answer =
                    send(http, signed, tree, cosignedSize <= signed.size() ? cosignedSize : 0);
            if (answer.statusCode() == 409 && answer.body().matches("[0-9]{1,18}\n")) {
                cosignedSize = Long.parseLong(answer.body().strip());
                if (cosignedSize > signed.size()) {
                    return new Outcome.Ahead(cosignedSize);
                }
                answer = send(http, signed, tree, cosignedSize);
            }
            return answer.statusCode() == 200
                    ? cosignature(signed, answer.body())
                    : new Outcome.Failed(refusal(answer.statusCode()));
        } catch (IOException e) {
            return new Outcome.Failed("it cannot be reached: " + e.getMessage());
        }
    }

    private HttpResponse<String> send(
            HttpClient http, SignedCheckpoint signed, Subtrees tree, long old)
            throws IOException, InterruptedException {
        StringBuilder body = new StringBuilder("old " + old + "\n");
        MerkleProofs.consistency(tree, old, signed.size())
                .forEach(
                        hash -> body.append(Base64.getEncoder().encodeToString(hash)).append('\n'));
        HttpRequest request =
                HttpRequest.newBuilder(url)
                        .POST(HttpRequest.BodyPublishers.ofString(body + "\n" + signed.note()))
                        .build();
        return HttpCalls.send(
                http,
                request,
                HttpResponse.BodyHandlers.limiting(
                        HttpResponse.BodyHandlers.ofString(UTF_8), MAX_RESPONSE_BYTES),
                TIMEOUT);
    }

    private Outcome cosignature(SignedCheckpoint signed, String lines) {
        cosignedSize = signed.size();
        return SignedNote.parse(signed.note().text() + "\n" + lines)
                .flatMap(note -> note.signatureBy(key))
                .<Outcome>map(Outcome.Cosigned::new)
                .orElseGet(() ->
                        new Outcome.Failed(
                                "its answer has no valid cosignature by the configured key"));
    }

    private static String refusal(int status) {
        return switch (status) {
            case 403, 404 -> "it does not know this log; give it the newest key of /log/keys";
            case 409, 422 -> "it has cosigned other entries, so the log has forked";
            default -> "it answers " + status;
        };
    }
}
