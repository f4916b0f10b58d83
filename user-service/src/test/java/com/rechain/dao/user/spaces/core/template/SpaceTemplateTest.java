package com.rechain.dao.user.spaces.core.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.ApprovalRule;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.tally.rules.SystemName;
import com.rechain.dao.tally.rules.Threshold;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every template has a quorum, and rules that work with the voting systems. */
class SpaceTemplateTest {
    @ParameterizedTest
    @EnumSource
    void aTemplateHasAQuorumAndASimpleMajority(SpaceTemplate template) {
        Rules rules = rules(template, SystemName.BASIC);

        assertThat(rules.quorum().threshold())
                .isInstanceOfSatisfying(
                        Threshold.OfEligible.class,
                        share -> assertThat(share.fraction().numerator().signum()).isPositive());
        assertThat(rules.approval()).isEqualTo(ApprovalRule.SIMPLE_MAJORITY);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OPTIMISTIC")
    void theRulesOfTemplatesAreValidForEachSystem(SystemName system) {
        for (SpaceTemplate template : SpaceTemplate.values()) {
            assertThat(rules(template, system).quorum())
                    .isEqualTo(rules(template, SystemName.BASIC).quorum());
        }
    }

    @Test
    void eachChoiceIsExplainedInASentence() {
        for (SpaceTemplate template : SpaceTemplate.values()) {
            TemplateView view = TemplateView.of(template, _ -> true);

            assertThat(view.choices())
                    .extracting(TemplateView.Choice::about)
                    .containsExactly(TemplateView.Topic.values());
            assertThat(view.choices())
                    .extracting(TemplateView.Choice::sentence)
                    .allMatch(sentence -> sentence.matches("[A-Z].+\\."));
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheTokenCommunityNeedsAChain(SpaceTemplate template) {
        assertThat(TemplateView.of(template, _ -> true).offered()).isTrue();
        assertThat(TemplateView.of(template, kind -> kind != SpaceKind.TOKEN).offered())
                .isEqualTo(template != SpaceTemplate.TOKEN_COMMUNITY);
    }

    @ParameterizedTest
    @CsvSource({
        "COOPERATIVE, true, PRESENT_OR_REPRESENTED",
        "COOPERATIVE, false, TURNOUT",
        "COMPANY_BOARD, true, TURNOUT",
        "TOKEN_COMMUNITY, true, CAST"
    })
    void onlyAQuorumOfMembersWithDelegationCountsRepresentedMembers(
            SpaceTemplate template, boolean countRepresented, String base) {
        JsonNode rules = new ObjectMapper().valueToTree(template.terms().rules(countRepresented));

        assertThat(rules.at("/quorum/base").textValue()).isEqualTo(base);
    }

    private static Rules rules(SpaceTemplate template, SystemName system) {
        Parsed<Rules> rules =
                Rules.parseWithDefaults(
                        system, new ObjectMapper().valueToTree(template.terms().rules()));
        return rules.orElseThrow();
    }
}
