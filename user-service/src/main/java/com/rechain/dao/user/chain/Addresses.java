package com.rechain.dao.user.chain;

import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import java.util.List;

/** Reads the addresses of wallets and contracts in requests. */
public final class Addresses {
    public static final String EXAMPLE = "0x5fbdb2315678afecb367f032d93f642f64180aa3";

    private Addresses() {}

    /**
     * The address in a field.
     *
     * @throws ProblemException {@code malformed-request}
     */
    public static Address require(String field, String text) {
        return switch (Address.parse(text)) {
            case Parsed.Accepted<Address>(Address address) -> address;
            case Parsed.Refused<Address>(List<Fault> faults) ->
                    throw new ProblemException(
                            PlatformProblem.malformed(
                                    new FieldError(
                                            field,
                                            faults.getFirst().rule(),
                                            faults.getFirst().message())));
        };
    }
}
