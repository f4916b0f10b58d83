package com.rechain.dao.tally.verify.hostile;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.note.Fingerprint;
import com.rechain.dao.tally.secret.trustee.Ceremony;
import com.rechain.dao.tally.secret.trustee.Certificate;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three trustees, of whom two are needed, after their ceremony. */
record KeyCeremony(List<TrusteeSeed> seeds, String parameters, List<String> encryptedShares) {
    static KeyCeremony under(Fingerprint logKey) {
        return of(Stream.generate(TrusteeSeed::random).limit(3).toList(), logKey);
    }

    static KeyCeremony of(List<TrusteeSeed> seeds, Fingerprint logKey) {
        Ceremony ceremony =
                Ceremony.of(
                        2,
                        IntStream.range(0, 3)
                                .mapToObj(i ->
                                        seeds.get(i).certificate(new Certificate.Seat(3, 2, i + 1)))
                                .toList());
        List<JsonNode> polynomials = seeds.stream().map(seed -> seed.polynomial(ceremony)).toList();
        List<JsonNode> shares =
                IntStream.range(0, 3)
                        .mapToObj(i -> seeds.get(i).share(ceremony, i + 1, polynomials, logKey))
                        .toList();
        return new KeyCeremony(
                seeds,
                ceremony.parameters(polynomials, shares).toString(),
                shares.stream().map(share -> share.path("private_key").asText()).toList());
    }

    BigInteger share(int index) {
        return seeds.get(index).open(encryptedShares.get(index));
    }
}
