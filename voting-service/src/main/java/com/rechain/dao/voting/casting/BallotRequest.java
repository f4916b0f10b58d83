package com.rechain.dao.voting.casting;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.platform.problem.FieldError;
import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.platform.text.TextRule;
import com.rechain.dao.platform.text.WrittenText;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.ballot.WalletSignature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * The ballot that a voter sends. It is parsed by hand, because this runs for every ballot and the
 * form of {@code choice} depends on the voting system.
 *
 * @param choice its form depends on the voting system; for basic and single choice it is the number
 *     of an option, from 1
 * @param reason at most 5,000 characters; public with the ballot
 * @param encrypted in place of both, for a secret vote
 */
public record BallotRequest(
        @Schema(ref = "Choice", description = "Required, unless the vote is secret")
                JsonNode choice,
        @Schema(
                        nullable = true,
                        maxLength = 5000,
                        description = "Why; public with the ballot",
                        examples = "The benches are needed first.")
                @Nullable String reason,
        @Schema(
                        description =
                                "Only for a secret vote, in place of choice and reason: the encrypted ballot, as docs/formats/secret-ballots.md describes it")
                @Nullable String encrypted,
        @Schema(
                        implementation = String.class,
                        description = "Only in a token vote: the address of the wallet that signs")
                @Nullable Address voter,
        @Schema(minimum = "1", description = "Only in a token vote: the revision in the typed data")
                @Nullable Integer revision,
        @Schema(
                        maxLength = 16_386,
                        description =
                                "Only in a token vote: the signature of the typed data, as 0x and hexadecimal digits")
                @Nullable String signature,
        @Schema(
                        description =
                                "Only in an open vote of a meeting: the member whose proxy I hold, to cast a separate ballot for them")
                @Nullable UUID onBehalfOf) {

    private static final Set<String> FIELDS =
            Set.of("choice", "reason", "encrypted", "voter", "revision", "signature", "onBehalfOf");
    private static final Pattern ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final TextRule REASON = TextRule.lines(0, 5_000);
    private static final String NOT_WELL_FORMED = "The ballot does not have the expected form.";

    /**
     * Parses a request body; throws {@code malformed-request} if it is not a well-formed ballot.
     */
    static BallotRequest read(byte[] body) {
        return switch (StrictJson.parse(body)) {
            case Parsed.Accepted<JsonNode>(JsonNode json) -> read(json);
            case Parsed.Refused<JsonNode>(List<Fault> faults) ->
                    throw malformed(
                            faults.getFirst().message(),
                            faults.stream()
                                    .map(fault ->
                                            new FieldError("body", fault.rule(), fault.message()))
                                    .toList());
        };
    }

    private static BallotRequest read(JsonNode json) {
        if (!json.isObject()) {
            throw malformed(
                    NOT_WELL_FORMED,
                    List.of(new FieldError("body", "object", "The body must be a JSON object.")));
        }
        List<FieldError> errors = new ArrayList<>();
        json.fieldNames()
                .forEachRemaining(name -> {
                    if (!FIELDS.contains(name)) {
                        errors.add(
                                new FieldError(
                                        name,
                                        "known-field",
                                        "There is no such field. Send only choice and reason, or encrypted; for the giver of a proxy also onBehalfOf; in a token vote also voter, revision and signature."));
                    }
                });
        if (json.has("encrypted") && !json.path("encrypted").isTextual()) {
            errors.add(
                    new FieldError(
                            "encrypted",
                            "string",
                            "Send the encrypted ballot as one string, so that its bytes stay as they are."));
        }
        if (!json.has("choice") && !json.has("encrypted")) {
            errors.add(new FieldError("choice", "required", "Send a choice."));
        }
        String reason = reason(json.path("reason"), errors);
        UUID giverId = readOnBehalfOf(json.path("onBehalfOf"), errors);
        WalletFields wallet = WalletFields.read(json, errors);
        if (!errors.isEmpty()) {
            throw malformed(NOT_WELL_FORMED, errors);
        }
        // An empty and a missing reason have the same signature, so treat them alike.
        boolean isEmptyReason = wallet.voter() != null && "".equals(reason);
        return new BallotRequest(
                json.path("choice"),
                isEmptyReason ? null : reason,
                json.path("encrypted").textValue(),
                wallet.voter(),
                wallet.revision(),
                wallet.signature(),
                giverId);
    }

    /** The wallet signature that was sent, not yet verified; empty if there is none. */
    public Optional<WalletSignature> claimedSignature() {
        return voter == null || revision == null || signature == null
                ? Optional.empty()
                : Optional.of(new WalletSignature(voter, revision, signature, null));
    }

    /** The fault if a plain ballot is sent to a secret vote, or the other way round. */
    Optional<Fault> checkSecrecy(Rules rules) {

        if (!rules.isSecret()) {
            return encrypted == null
                    ? Optional.empty()
                    : Optional.of(
                            new Fault(
                                    "encrypted",
                                    "open-vote",
                                    "This vote is not secret. Send a choice."));
        }
        if (encrypted == null || !choice.isMissingNode()) {
            return Optional.of(
                    new Fault(
                            "choice",
                            "secret-vote",
                            "This vote is secret. Send only an encrypted ballot; ./dao secret vote makes one."));
        }
        return reason == null
                ? Optional.empty()
                : Optional.of(
                        new Fault(
                                "reason",
                                "secret-vote",
                                "A secret ballot has no reason, because that would tell the choice."));
    }

    /** The fault if the ballot names its voter in a way that the vote does not accept. */
    Optional<Fault> checkVoterFields(Box box) {
        Set<String> accepted = box.kind().voterFields();
        if (onBehalfOf != null && !accepted.contains("onBehalfOf")) {
            return Optional.of(
                    new Fault(
                            "onBehalfOf",
                            "meeting-vote",
                            "Only in a meeting can a proxy holder cast a separate ballot. Here your own ballot carries the weight of your proxies."));
        }
        if (onBehalfOf != null && box.rules().isSecret()) {
            return Optional.of(
                    new Fault(
                            "onBehalfOf",
                            "secret-vote",
                            "In a secret vote your one ballot carries all your proxies. Several ballots of one person would count as several voters, and weaken the secrecy of the others."));
        }
        if (voter != null && !accepted.contains("voter")) {
            return Optional.of(
                    new Fault(
                            "voter",
                            "token-vote",
                            "Only token votes take signed ballots. Send no voter, revision or signature."));
        }
        return Optional.empty();
    }

    private static @Nullable UUID readOnBehalfOf(JsonNode id, List<FieldError> errors) {
        if (id.isMissingNode() || id.isNull()) {
            return null;
        }
        if (id.isTextual() && ID.matcher(id.textValue()).matches()) {
            return UUID.fromString(id.textValue());
        }
        errors.add(
                new FieldError(
                        "onBehalfOf", "uuid", "Send the id of the member whose proxy you hold."));
        return null;
    }

    private static @Nullable String reason(JsonNode reason, List<FieldError> errors) {
        if (reason.isMissingNode() || reason.isNull()) {
            return null;
        }
        if (!reason.isTextual()) {
            errors.add(new FieldError("reason", "string", "The reason must be text."));
            return null;
        }
        String text = WrittenText.clean(reason.textValue());
        REASON.check("reason", text).map(BallotRequest::withApiRuleName).ifPresent(errors::add);
        return text;
    }

    /** Translates the name of a broken text rule into the name that this API uses. */
    private static FieldError withApiRuleName(FieldError flaw) {
        String rule = flaw.rule().equals("length") ? "max-length" : "unicode";
        return new FieldError(flaw.field(), rule, flaw.message());
    }

    private static ProblemException malformed(String detail, List<FieldError> errors) {
        return new ProblemException(PlatformProblem.MALFORMED_REQUEST.with(detail).because(errors));
    }
}
