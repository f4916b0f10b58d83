package com.rechain.dao.voting;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.rechain.dao.tally.json.Coded;
import com.rechain.dao.tally.outcome.EmptySeats;
import com.rechain.dao.tally.outcome.Trace;
import com.rechain.dao.tally.outcome.Verdict;
import com.rechain.dao.tally.rules.ApprovalBase;
import com.rechain.dao.tally.rules.Comparison;
import com.rechain.dao.tally.rules.Method.TieBreak;
import com.rechain.dao.tally.rules.QuorumBase;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.test.contract.OpenEnumEnforcer;
import com.rechain.dao.test.folder.DaoRoot;
import com.rechain.dao.voting.box.Phase;
import com.rechain.dao.voting.support.ApiSchemas;
import com.rechain.dao.voting.support.ReleasedVotes;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/** The schemas that are written by hand match the code. */
class SchemasTest {

    @Test
    void dataOfReleasedVersionsMatchesTheSchemas() {
        List<JsonNode> results = ReleasedVotes.results();
        List<JsonNode> receipts = ReleasedVotes.receipts();

        assertThat(results)
                .hasSizeGreaterThan(100)
                .allSatisfy(result -> ApiSchemas.assertFits("ResultDocument", result));
        assertThat(receipts)
                .hasSizeGreaterThan(100)
                .allSatisfy(receipt -> ApiSchemas.assertFits("Choice", receipt.path("choice")));
    }

    /**
     * The generator rewrites a schema that has the name of a record, but tests use it as written.
     */
    @Test
    @DisabledIfSystemProperty(named = "dao.contracts.update", matches = "true")
    void theContractHasThemUnchanged() throws IOException {
        JsonNode published =
                new YAMLMapper()
                        .readTree(
                                DaoRoot.path()
                                        .resolve("contracts/openapi/voting-service.yaml")
                                        .toFile())
                        .at("/components/schemas");
        // The generator declares the enums of responses open, and changes nothing else.
        OpenEnumEnforcer.enforce(published);

        assertThat(ApiSchemas.read().at("/components/schemas").properties())
                .isNotEmpty()
                .filteredOn(written -> !written.getValue().equals(published.get(written.getKey())))
                .extracting(Map.Entry::getKey)
                .isEmpty();
    }

    @Test
    void constantsAreThoseOfTheCode() {
        assertThat(ApiSchemas.constants("ResultDocument/properties/system"))
                .isEqualTo(codes(SystemName.class));
        assertThat(ApiSchemas.constants("Outcome")).isEqualTo(names(Verdict.values()));
        assertThat(ApiSchemas.constants("TieBreak")).isEqualTo(codes(TieBreak.class));
        assertThat(ApiSchemas.constants("Comparison")).isEqualTo(codes(Comparison.class));
        assertThat(ApiSchemas.constants("EmptySeats/properties/reason"))
                .isEqualTo(names(EmptySeats.Cause.values()));
        assertThat(ApiSchemas.constants("Funding")).isEqualTo(names(Trace.Answer.values()));
        assertThat(ApiSchemas.constants("Hurdle")).isEqualTo(names(Trace.Drop.values()));
        assertThat(ApiSchemas.constants("Measure"))
                .isEqualTo(both(codes(QuorumBase.class), codes(ApprovalBase.class)));
    }

    @Test
    void aVoteIsInAPhaseUntilItHasAnOutcome() {
        Set<String> phases = names(Phase.values());
        phases.remove(Phase.CLOSED.name());

        assertThat(ApiSchemas.constants("VoteState"))
                .isEqualTo(both(phases, names(Verdict.values())));
    }

    private static <E extends Enum<E> & Coded> Set<String> codes(Class<E> type) {
        return new HashSet<>(Coded.codes(type));
    }

    private static Set<String> names(Enum<?>... constants) {
        Set<String> names = new HashSet<>();
        Arrays.stream(constants).forEach(constant -> names.add(constant.name()));
        return names;
    }

    private static Set<String> both(Set<String> some, Set<String> others) {
        Set<String> both = new HashSet<>(some);
        both.addAll(others);
        return both;
    }
}
