package com.rechain.dao.tally.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/** A trustee's public signing and encryption keys, sent in round 1 of key generation. */
public final class Certificate {
    private final SignedMessage signed;
    private final Point verification;
    private final Point encryption;

    private Certificate(SignedMessage signed, Point verification, Point encryption) {
        this.signed = signed;
        this.verification = verification;
        this.encryption = encryption;
    }

    /**
     * A trustee's place in a group.
     *
     * @param threshold how many are needed to decrypt
     * @param index from 1
     */
    public record Seat(int size, int threshold, int index) {
        JsonNode toJson() {
            return Messages.object()
                    .put("group", Election.GROUP)
                    .put("size", size)
                    .put("threshold", threshold)
                    .put("index", index);
        }
    }

    public static Certificate check(JsonNode json, Seat seat) {
        SignedMessage signed = SignedMessage.read(json);
        JsonNode keys = Messages.parse(signed.message());
        Point verification = Messages.point(keys.path("verification"));
        signed.requireSignedBy(verification);
        BrokenException.unless(
                keys.path("context").equals(seat.toJson()),
                "a certificate is for another place in a group");
        return new Certificate(signed, verification, Messages.point(keys.path("encryption")));
    }

    static Fingerprint fingerprint(List<Certificate> group) {
        return Fingerprint.of(
                group.stream()
                        .map(one -> one.signed.message())
                        .collect(Collectors.joining("\n"))
                        .getBytes(StandardCharsets.UTF_8));
    }

    Point verification() {
        return verification;
    }

    Point encryption() {
        return encryption;
    }

    JsonNode toJson() {
        return signed.toJson();
    }
}
