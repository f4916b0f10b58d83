package com.rechain.dao.tally.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.ObjectReader;
import com.rechain.dao.tally.json.Parsed;
import java.util.List;
import java.util.Optional;

/** Reads {@link Rules}, and collects all faults. */
final class RulesReader {

    private final JsonNode json;
    private final ObjectReader reader;

    RulesReader(JsonNode json) {
        this.json = json;
        this.reader = ObjectReader.of(json);
    }

    Parsed<Rules> read(List<AddedRule> added) {
        List<Fault> refusals = AddedRule.refusals(json, added);
        if (!refusals.isEmpty()) {
            return new Parsed.Refused<>(refusals);
        }
        reader.only(
                "system",
                "method",
                "quorum",
                "approval",
                "minimumApproval",
                "changeOfVote",
                "visibility",
                "ties",
                "veto",
                "defaultOption",
                "tieSeed",
                "finalMinutes",
                "ending",
                "delegation",
                "survey",
                "inviteesEligible",
                "secret",
                "oneMemberOneVote",
                "leastBallots",
                "paper",
                "token",
                "edition");
        Optional<SystemName> system = reader.coded("system", SystemName.class);
        Optional<Method> method = system.flatMap(this::method);
        Optional<QuorumRule> quorum = reader.object("quorum").flatMap(QuorumRule::read);
        Optional<ApprovalRule> approval =
                !system.equals(Optional.of(SystemName.BASIC)) && !reader.has("approval")
                        ? Optional.empty()
                        : reader.object("approval").flatMap(ApprovalRule::read);
        Optional<MinimumApproval> minimum =
                reader.has("minimumApproval")
                        ? reader.object("minimumApproval").flatMap(MinimumApproval::read)
                        : Optional.empty();
        Optional<ChangeOfVote> changeOfVote = reader.coded("changeOfVote", ChangeOfVote.class);
        Optional<Visibility> visibility = reader.coded("visibility", Visibility.class);
        Optional<TieRule> ties = reader.coded("ties", TieRule.class);
        Provisions provisions = new ProvisionsReader(reader).read(changeOfVote, ties, json);
        Edition edition =
                reader.has("edition")
                        ? reader.coded("edition", Edition.class).orElse(Edition.CURRENT)
                        : Edition.FIRST;
        system.ifPresent(name ->
                new RulesConsistency(reader, name, method.orElse(null) instanceof Method.Electing)
                        .check(quorum, approval, changeOfVote, provisions));
        if (provisions.secret() != null) {
            new SecretConsistency(reader).check(system, quorum, visibility, provisions.ending());
        }
        if (!reader.faults().isEmpty()) {
            return new Parsed.Refused<>(reader.faults());
        }
        Rules rules =
                new Rules(
                        system.orElseThrow(),
                        method.orElse(null),
                        quorum.orElseThrow(),
                        approval.orElse(null),
                        minimum.orElse(null),
                        changeOfVote.orElseThrow(),
                        visibility.orElseThrow(),
                        ties.orElseThrow(),
                        provisions,
                        edition);
        MeetingConsistency.check(rules, reader);
        TokenRuleReader.checkFit(rules, reader);
        return reader.isFaultless()
                ? new Parsed.Accepted<>(rules)
                : new Parsed.Refused<>(reader.faults());
    }

    private Optional<Method> method(SystemName system) {
        if (Method.defaultFor(system) == null) {
            if (reader.has("method")) {
                reader.fault(
                        "method",
                        "unknown-field",
                        "The voting system %s has no settings. Leave this field out."
                                .formatted(system.code()));
            }
            return Optional.empty();
        }
        return reader.object("method").flatMap(given -> MethodReader.read(system, given));
    }
}
