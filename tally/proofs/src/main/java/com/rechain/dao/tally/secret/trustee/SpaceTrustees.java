package com.rechain.dao.tally.secret.trustee;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import java.util.List;
import java.util.Optional;

/**
 * A space's group of trustees, who hold a secret vote's key together with the server.
 *
 * @param threshold how many of them are needed to decrypt
 * @param keys the public keys of their shares
 */
public record SpaceTrustees(int threshold, List<Point> keys, List<Certificate> certificates) {

    /**
     * Empty if the server alone holds the key. Belenios allows any list, but further groups, or a
     * key that is listed twice, could cancel the key of the true trustees.
     *
     * @param all what {@link Trustees#check} has made of {@code text}
     * @throws BrokenException unless the list is the server and at most one group
     */
    public static Optional<SpaceTrustees> among(Trustees all, String text) {
        List<List<Certificate>> groups =
                Messages.list(Messages.parse(text), SpaceTrustees::certificatesOf);
        boolean hasGroup = groups.size() == 2 && !groups.getLast().isEmpty();
        BrokenException.unless(
                (groups.size() == 1 || hasGroup)
                        && groups.getFirst().isEmpty()
                        && all.keys().stream().map(Point::toString).distinct().count()
                                == all.keys().size(),
                "the key is not held by the server and one group of trustees");
        Trustees.Group last = all.groups().getLast();
        return hasGroup
                ? Optional.of(new SpaceTrustees(last.threshold(), last.keys(), groups.getLast()))
                : Optional.empty();
    }

    /** The group's fingerprint, which its trustees read aloud to each other. */
    public Fingerprint fingerprint() {
        return Certificate.fingerprint(certificates);
    }

    private static List<Certificate> certificatesOf(JsonNode kind) {
        return kind.path(0).asText().equals("Pedersen")
                ? Trustees.ceremony(kind.path(1)).certificates()
                : List.of();
    }
}
