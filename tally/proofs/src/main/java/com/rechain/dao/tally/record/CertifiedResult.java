package com.rechain.dao.tally.record;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.outcome.Decision;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Eligible;
import com.rechain.dao.tally.outcome.ResultJson;
import com.rechain.dao.tally.outcome.Ruling;
import com.rechain.dao.tally.rules.Rules;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes a vote's certified result document. Its components are the facts that the document states
 * besides the count.
 *
 * @param endsAt when the vote really ended
 * @param scheduledEndsAt its end as it was published
 */
public record CertifiedResult(
        UUID proposalId,
        UUID spaceId,
        List<String> choices,
        Rules rules,
        Instant startsAt,
        Instant endsAt,
        Instant scheduledEndsAt) {

    public CertifiedResult {
        choices = List.copyOf(choices);
    }

    /** The canonical result. The same rules, electorate and ballots always give the same bytes. */
    public String document(Eligible eligible, @Nullable String electorateRoot, Decision decision) {
        return document(eligible, electorateRoot, Ruling.counted(decision));
    }

    /** Also supports proxy ballots, withdrawals, and totals that stay encrypted. */
    public String document(Eligibility eligible, @Nullable String electorateRoot, Ruling ruling) {
        return framed(ResultJson.of(rules, choices, eligible, ruling), electorateRoot);
    }

    /** The result document of a secret vote without its count, while that is encrypted. */
    public String withoutCount(@Nullable String electorateRoot) {
        return framed(JsonNodeFactory.instance.objectNode(), electorateRoot);
    }

    private String framed(ObjectNode document, @Nullable String electorateRoot) {
        document.put("proposalId", proposalId.toString());
        document.put("spaceId", spaceId.toString());
        document.put("startsAt", startsAt.toString());
        document.put("endsAt", endsAt.toString());
        document.put("scheduledEndsAt", scheduledEndsAt.toString());
        document.put("electorateRoot", electorateRoot);
        return CanonicalJson.text(document);
    }
}
