package com.rechain.dao.tally.secret;

import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.secret.group.Base58;
import com.rechain.dao.tally.secret.group.Point;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;

/**
 * A voter's secret for one election, such as {@code 2Lxwk-iEttiW-mtaVr-p4mby3}. It signs the
 * ballot.
 */
public record Credential(String text) {

    /**
     * @param random at least 24 bytes
     */
    public static Credential of(byte[] random) {
        return new Credential(
                new StringBuilder(Base58.of(new BigInteger(1, random)))
                        .insert(16, '-')
                        .insert(11, '-')
                        .insert(5, '-')
                        .toString());
    }

    /** The voter's public credential in the election {@code uuid}. */
    public Point publicIn(String uuid) {
        return Point.of(secretIn(uuid));
    }

    BigInteger secretIn(String uuid) {
        String context = "derive_credential|" + uuid;
        return new BigInteger(
                        Sha256.hex(context + "|0|" + text) + Sha256.hex(context + "|1|" + text), 16)
                .mod(Scalars.ORDER);
    }

    @Override
    public String toString() {
        return "a credential";
    }
}
