package com.rechain.dao.user.identity.wallet;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import java.util.List;

/** Reads the field {@code signature} of requests. */
final class SignatureField {
    private SignatureField() {}

    /** Parses the signature's bytes; throws {@code malformed-request} if it is invalid. */
    static byte[] require(String text) {
        Parsed<byte[]> parsed = Signatures.parse(text);
        if (parsed instanceof Parsed.Refused<byte[]>(List<Fault> faults)) {
            Fault fault = faults.getFirst();
            throw new ProblemException(
                    PlatformProblem.malformed("signature", fault.rule(), fault.message()));
        }
        return parsed.orElseThrow();
    }
}
