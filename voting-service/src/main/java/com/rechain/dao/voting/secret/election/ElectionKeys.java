package com.rechain.dao.voting.secret.election;

import com.rechain.dao.platform.id.Ids;
import com.rechain.dao.tally.secret.Credential;
import com.rechain.dao.tally.secret.group.Scalars;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The server's secrets for one vote: its part of the key, and the source of the credentials. */
public record ElectionKeys(BigInteger serverKey, BigInteger ofCredentials) {

    static ElectionKeys random() {
        return new ElectionKeys(Scalars.random(), Scalars.random());
    }

    /**
     * @param voterId as the electorate has frozen it
     */
    public Credential credential(UUID voterId) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(ofCredentials.toByteArray(), "HmacSHA256"));
            return Credential.of(mac.doFinal(Ids.toBytes(voterId)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HmacSHA256", e);
        }
    }

    @Override
    public String toString() {
        return "the keys of an election";
    }
}
