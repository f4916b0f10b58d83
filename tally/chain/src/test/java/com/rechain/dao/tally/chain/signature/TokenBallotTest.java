package com.rechain.dao.tally.chain.signature;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.BallotCheck;
import com.rechain.dao.tally.ballot.EncryptedChoice;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.json.StrictJson;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.tally.system.VotingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A proposal and a choice give the same ballot here and in the web app, whose {@code
 * typed-ballot.test.ts} reads these vectors too and has viem hash them.
 */
class TokenBallotTest {

    static Stream<JsonNode> vectors() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/token-ballots.jsonl")).stream()
                .map(line -> StrictJson.parse(line).orElseThrow());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("vectors")
    void aBallotHasTheMessageAndTheHashesOfItsVector(JsonNode vector) {
        JsonNode proposal = vector.get("proposal");
        JsonNode message = vector.get("message");

        TokenBallot ballot =
                new TokenBallot(
                        new TypedBallot(
                                Address.of(message.get("voter").asText()),
                                UUID.fromString(proposal.get("id").asText()),
                                proposal.get("title").asText(),
                                words(vector.get("choice"), proposal),
                                message.get("reason").asText(),
                                message.get("revision").asLong(),
                                TypedBallot.contentHash(published(proposal))),
                        TokenRule.parse(proposal.at("/rules/token")).orElseThrow(),
                        Instant.parse(proposal.get("startsAt").asText()));

        assertThat(ballot.typedData().get("message")).hasToString(message.toString());
        assertThat(Hex.of(ballot.hash())).isEqualTo(vector.get("hash").asText());
        assertThat(Hex.of(ballot.withoutToken().hash()))
                .isEqualTo(vector.get("hashWithoutToken").asText());
    }

    @Test
    void aSplitBallotHasTheSharesOfItsVector() throws IOException {
        for (String line : Files.readAllLines(Path.of("src/test/resources/shares.jsonl"))) {
            JsonNode vector = StrictJson.parse(line).orElseThrow();
            List<String> options =
                    vector.get("choices").valueStream().map(JsonNode::asText).toList();

            assertThat(ChoiceWords.shares(vector.get("choice"), options))
                    .isEqualTo(vector.get("words").asText());
        }
    }

    private static String words(JsonNode choice, JsonNode proposal) {
        List<String> options = proposal.get("choices").valueStream().map(JsonNode::asText).toList();
        if (choice.has(EncryptedChoice.FIELD)) {
            return ChoiceWords.of(choice, options);
        }
        Rules rules =
                Rules.parseWithDefaults(
                                SystemName.valueOf(
                                        proposal.at("/rules/system")
                                                .asText()
                                                .toUpperCase(Locale.ROOT)
                                                .replace('-', '_')),
                                JsonNodeFactory.instance.objectNode())
                        .orElseThrow();
        BallotCheck checked = VotingSystem.of(rules.system()).check(choice, options.size(), rules);
        return ChoiceWords.of(((BallotCheck.Valid) checked).choice().toJson(), options);
    }

    private static JsonNode published(JsonNode proposal) {
        JsonNode actions = proposal.get("actions");
        return proposal.<ObjectNode>deepCopy()
                .put(
                        "actionsHash",
                        actions.isEmpty() ? null : Sha256.hex(CanonicalJson.text(actions)))
                .put("bodyHash", Sha256.hex(proposal.get("body").asText()))
                .put("rulesHash", Sha256.hex(CanonicalJson.text(proposal.get("rules"))));
    }
}
