package com.rechain.dao.tally.secret;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.secret.group.Ciphertext;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The homomorphic sum of encrypted ballots, each multiplied by its weight.
 *
 * @param totals one for each ciphertext of a ballot
 */
public record EncryptedTally(List<Ciphertext> totals, Count cast) {

    public static EncryptedTally empty(Election election) {
        return new EncryptedTally(
                Collections.nCopies(election.size(), Ciphertext.ZERO), Count.ZERO);
    }

    public static EncryptedTally of(EncryptedBallot ballot, BigInteger weight) {
        return new EncryptedTally(
                ballot.choices().stream().map(choice -> choice.times(weight)).toList(),
                Count.ofOne(weight));
    }

    public static EncryptedTally parse(Election election, String text, Count cast) {
        return new EncryptedTally(
                election.flatten(
                        Messages.parse(text), total -> Ciphertext.read(total, Point::parse)),
                cast);
    }

    public EncryptedTally plus(EncryptedTally other) {
        return new EncryptedTally(
                IntStream.range(0, totals.size())
                        .mapToObj(i -> totals.get(i).plus(other.totals.get(i)))
                        .toList(),
                cast.plus(other.cast));
    }

    public String text(Election election) {
        return election.nest(totals, Ciphertext::toJson).toString();
    }
}
