package com.rechain.dao.voting.casting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.signature.Signatures;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The request fields that only a ballot signed by a wallet has. */
public record WalletFields(
        @Nullable Address voter, @Nullable Integer revision, @Nullable String signature) {
    /** Adds each fault to {@code errors}. A field that is null counts as missing. */
    public static WalletFields read(JsonNode ballot, List<FieldError> errors) {
        boolean isSigned = ballot.hasNonNull("signature");
        if ((isSigned || ballot.hasNonNull("revision")) && !ballot.hasNonNull("voter")) {
            errors.add(new FieldError("voter", "required", "Send the address of the wallet."));
        }
        if (isSigned && !ballot.hasNonNull("revision")) {
            errors.add(
                    new FieldError("revision", "required", "Send the revision that was signed."));
        }
        byte[] signature =
                field(ballot, "signature", value -> Signatures.parse(value.asText()), errors);
        return new WalletFields(
                field(ballot, "voter", value -> Address.parse(value.asText()), errors),
                field(ballot, "revision", WalletFields::parseRevision, errors),
                signature == null ? null : Hex.of(signature));
    }

    private static <T> @Nullable T field(
            JsonNode ballot,
            String name,
            Function<JsonNode, Parsed<T>> parse,
            List<FieldError> errors) {
        if (!ballot.hasNonNull(name)) {
            return null;
        }
        return switch (parse.apply(ballot.path(name))) {
            case Parsed.Accepted<T>(T value) -> value;
            case Parsed.Refused<T>(List<Fault> faults) -> {
                faults.forEach(
                        fault -> errors.add(new FieldError(name, fault.rule(), fault.message())));
                yield null;
            }
        };
    }

    private static Parsed<Integer> parseRevision(JsonNode value) {
        return value.isIntegralNumber() && value.canConvertToInt() && value.intValue() >= 1
                ? new Parsed.Accepted<>(value.intValue())
                : Parsed.refused(
                        "revision",
                        "range",
                        "The revision is a whole number from 1 to 2147483647.");
    }
}
