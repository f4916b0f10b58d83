package com.rechain.dao.tally.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.secret.group.BrokenException;
import com.rechain.dao.tally.secret.group.Messages;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Proof;
import com.rechain.dao.tally.secret.group.Scalars;
import com.rechain.dao.tally.secret.trustee.Ceremony;
import com.rechain.dao.tally.secret.trustee.Certificate;
import com.rechain.dao.tally.secret.trustee.PartialDecryption;
import com.rechain.dao.tally.secret.trustee.TrusteeSeed;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Forgeries by a voter, a trustee or a server, and the checks that find them. */
class PublicDataTest {
    /** A point of order 8. */
    private static final String SMALL =
            "7a03ac9277fdc74ec6cc392cfa53202a0f67100d760b3cba4fd84d3d706a17c7";

    private final HeldElection held =
            new HeldElection(
                    SystemName.APPROVAL, "{\"method\":{\"none\":true,\"seats\":\"2\"}}", 3, true);
    private final String honest = held.cast("[1,3]", 5);

    @ParameterizedTest
    @CsvSource({"1,2", "1,3", "2,3"})
    void anyTwoOfThreeTrusteesOpenIt(int one, int other) throws IOException {
        held.cast("[]", 2);

        assertThat(
                        held.check(held.tally(), held.parts(one, other), held.totals(one, other))
                                .totals())
                .map(BigInteger::intValue)
                .containsExactly(2, 5, 0, 5);
    }

    @Test
    void oneTrusteeDoesNot() {
        assertThatThrownBy(() -> held.totals(2)).hasMessage("too few trustees have decrypted");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 2 0 0", "0 1 1 1", "1 1 0 0", "0 0 0 0", "0 2 -1 0"})
    void aBallotThatIsWorthMoreOrBreaksALimit(String ticks) {
        held.cast(List.of(Stream.of(ticks.split(" ")).map(Integer::valueOf).toList()), 1);

        assertRefused("a proof of the ballot is false");
    }

    @Test
    void aBallotThatComesTwice() {
        held.ballots.add(honest);

        assertRefused("a ballot was copied");
    }

    @Test
    void theCiphertextsOfAnotherVoterUnderOnesOwnSignature() {
        Credential thief = Credential.of(new byte[] {7});
        BigInteger secret = thief.secretIn(held.election.uuid());
        ObjectNode copy =
                ((ObjectNode) Messages.parse(honest))
                        .put("credential", Point.of(secret).toString())
                        .without("signature");
        String hash = Messages.fingerprint(copy.toString());
        copy.putObject("signature")
                .put("hash", hash)
                .set("proof", Proof.sign(secret, "sig|" + hash + "|").toJson());
        held.weights.put(Point.of(secret).toString(), BigInteger.ONE);
        held.ballots.add(copy.toString());

        assertRefused("a proof of the ballot is false");
    }

    @Test
    void aBallotOfAnotherElection() {
        String other = new HeldElection(SystemName.BASIC, "{}", 2, false).cast("1", 1);

        assertThatThrownBy(() -> EncryptedBallot.check(held.election, other))
                .hasMessage("the ballot is for another election");
    }

    @Test
    void aBallotWithAnotherSpelling() {
        assertThatThrownBy(() -> EncryptedBallot.check(held.election, honest + " "))
                .hasMessage("the ballot is not as its credential has signed it");
    }

    @Test
    void aPointOutsideTheGroup() {
        Point alpha = EncryptedBallot.readChecked(honest).choices().getFirst().alpha();
        held.ballots.set(
                0,
                honest.replace(alpha.toString(), alpha.plus(Point.parseChecked(SMALL)).toString()));

        assertRefused("a point is outside the group");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SMALL,
                "7fffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffee",
                "8000000000000000000000000000000000000000000000000000000000000001",
                "0000000000000000000000000000000000000000000000000000000000000002",
                "01"
            })
    void textsThatAreNoPointOfTheGroup(String text) {
        assertThatThrownBy(() -> Point.parse(text)).hasMessage("a point is outside the group");
    }

    @Test
    void aWrongPartialDecryption() {
        SortedMap<Integer, String> parts = held.parts(1, 2);
        parts.put(3, PartialDecryption.make(held.election, held.tally(), Scalars.random()));

        assertThatThrownBy(() -> held.check(held.tally(), parts, held.totals(1, 2)))
                .hasMessageContaining("is not that of its trustee");
    }

    @Test
    void aChangedTotal() {
        assertThatThrownBy(() ->
                        held.check(held.tally(), held.parts(1, 2), held.totals(1, 2).reversed()))
                .hasMessage("a total is not the one that the trustees have decrypted");
    }

    @Test
    void encryptedTotalsThatLeaveABallotOut() {
        EncryptedTally alone = held.tally();
        held.cast("[2]", 1);

        assertThatThrownBy(() ->
                        held.check(
                                alone,
                                Map.of(),
                                List.of(
                                        BigInteger.ZERO,
                                        BigInteger.ZERO,
                                        BigInteger.ZERO,
                                        BigInteger.ZERO)))
                .hasMessage("the encrypted totals are not the sum of the ballots");
    }

    @Test
    void aTrusteeWhoHandsOutSecretsOfAnotherPolynomial() {
        TrusteeSeed ada = TrusteeSeed.random();
        TrusteeSeed bob = TrusteeSeed.random();
        Ceremony ceremony =
                Ceremony.of(
                        2,
                        List.of(
                                ada.certificate(new Certificate.Seat(2, 2, 1)),
                                bob.certificate(new Certificate.Seat(2, 2, 2))));
        JsonNode cheating =
                ((ObjectNode) bob.polynomial(ceremony))
                        .set("secrets", bob.polynomial(ceremony).path("secrets"));

        assertThatThrownBy(
                        () -> ada.share(ceremony, 1, List.of(ada.polynomial(ceremony), cheating)))
                .hasMessage("a trustee has sent a wrong secret");
    }

    private void assertRefused(String why) {
        assertThatThrownBy(() ->
                        held.check(held.tally(), Map.of(), Collections.nCopies(4, BigInteger.ZERO)))
                .isInstanceOf(BrokenException.class)
                .hasMessage(why);
    }
}
