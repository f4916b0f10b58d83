package com.rechain.dao.tally.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.engine.ExtendedRules;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.rules.ExampleAddedRule;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A rule that the released types cannot express is refused by them, and served by the API. */
class AddedRuleTest {
    private static final Rules BASE = Rules.defaultsFor(SystemName.BASIC);
    private static final ObjectNode JSON = BASE.toJson().put("voidBelow", "2");

    @Test
    void theReleasedApiRefusesItAndNamesTheNewOne() {
        assertThatThrownBy(() -> ExampleAddedRule.parseWithReleasedApi(JSON).orElseThrow())
                .hasMessageContainingAll("voidBelow", "needs-new-api", VoteRules.class.getName());
    }

    @Test
    void theApiHashesAndAppliesIt() {
        VoteRules rules = parse(JSON);
        BallotBox box = BallotBox.of(rules, List.of("For", "Against"));
        box.add(Ballot.option(1));

        assertThat(rules.toJson()).isEqualTo(CanonicalJson.text(JSON));
        assertThat(rules.hash()).isEqualTo(Sha256.hex(rules.toJson())).isNotEqualTo(BASE.hash());
        assertThat(box.result(Electorate.of(5)).outcome()).isEqualTo(Outcome.of("VOID"));
        assertThat(box.result(Electorate.of(5)).toJson()).contains(rules.hash());
        box.add(Ballot.option(1));
        assertThat(box.result(Electorate.of(5)).outcome()).isEqualTo(Outcome.SUCCEEDED);
    }

    @Test
    void theApiChecksItsValue() {
        assertThatThrownBy(() -> parse(BASE.toJson().put("voidBelow", "0")))
                .hasMessageStartingWith("voidBelow: ");
    }

    @Test
    void rulesWithoutItKeepTheirHash() {
        assertThat(parse(BASE.toJson()).hash()).isEqualTo(BASE.hash());
        assertThat(ExampleAddedRule.parseWithReleasedApi(BASE.toJson()).orElseThrow())
                .isEqualTo(BASE);
    }

    private static VoteRules parse(JsonNode json) {
        return new VoteRules(ExtendedRules.parse(json, ExampleAddedRule.KNOWN));
    }
}
