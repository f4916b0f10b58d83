package com.rechain.dao.tally.verify.check;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.meeting.Urn;
import com.rechain.dao.tally.record.MeetingRecords;
import com.rechain.dao.tally.record.RecordedBallot;
import com.rechain.dao.tally.record.VoteRecord.Kind;
import com.rechain.dao.tally.verify.check.RecordCheck.Logged;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Checks the tellers' record of paper ballots (the "sheet"), and that its rows are exactly the
 * ballots logged after the vote's end. An "urn" sheet has only totals.
 */
final class TellerSheetCheck {

    private final ShownVote vote;
    private final RecordCheck records;
    private final Findings findings;
    private final Map<UUID, String> rows = new HashMap<>();
    private final Set<UUID> setAside = new HashSet<>();
    private Optional<Urn> urn = Optional.empty();
    private int sheetNumber = Integer.MAX_VALUE;
    private Instant confirmedAt = Instant.MAX;
    private Count cast = Count.ZERO;

    TellerSheetCheck(ShownVote vote, RecordCheck records, Findings findings) {
        this.vote = vote;
        this.records = records;
        this.findings = findings;
        if (!records.all(Kind.PAPER).isEmpty()) {
            records.only(Kind.PAPER).ifPresent(this::read);
        }
    }

    boolean has(UUID voterId) {
        return rows.containsKey(voterId);
    }

    boolean isInUrn(UUID voterId) {
        return urn.isPresent() && has(voterId);
    }

    /** The number and weight of the paper ballots, without those of weight 0. */
    Count cast() {
        return cast;
    }

    /** Checks any ballot against the sheet. {@code number} is its index in the vote's entries. */
    void add(RecordedBallot ballot, boolean isFirstOwn, int number, BigInteger weight) {
        UUID voterId = ballot.voterId();
        if (!has(voterId)) {
            findings.require(
                    number < sheetNumber && records.field(Kind.PUBLISHED, "heldAt").isMissingNode(),
                    "The ballot of %s is not on the sheet, and came when only paper could.",
                    voterId);
            return;
        }
        findings.require(isFirstOwn, "Paper has replaced the own ballot of %s.", voterId);
        findings.require(
                ballot.choice().equals(rows.get(voterId))
                        && ballot.castAt().equals(confirmedAt)
                        && ballot.reasonHash() == null
                        && number > sheetNumber,
                "The ballot of %s is not the one on the sheet.",
                voterId);
        cast = weight.signum() > 0 ? cast.plus(Count.ofOne(weight)) : cast;
    }

    /** Runs the final checks, and returns the paper totals if they exist and are valid. */
    Optional<Urn> finish(Set<UUID> voters, Set<UUID> byHolders) {
        findings.require(voters.containsAll(rows.keySet()), "A row of the sheet was not counted.");
        findings.require(
                setAside.stream()
                        .allMatch(id -> voters.contains(id) && !has(id) && !byHolders.contains(id)),
                "A row of the sheet was set aside, though its voter has no own ballot.");
        if (!rows.isEmpty() && vote.hasResult()) {
            findings.note(
                    "The sheet was entered by %s, and confirmed by %s.",
                    records.field(Kind.PAPER, "enteredBy").asText(),
                    records.field(Kind.PAPER, "confirmedBy").asText());
        }
        return urn.filter(this::fits);
    }

    private boolean fits(Urn counted) {
        List<Fault> faults =
                counted.faults(vote.rules(), vote.frame().choices().size(), cast.weight());
        faults.forEach(
                fault -> findings.add("The totals of the urn do not fit: %s", fault.message()));
        return faults.isEmpty();
    }

    private void read(Logged sheet) {
        JsonNode fields = sheet.fields();
        String text = CanonicalJson.text(fields);
        sheetNumber = sheet.number();
        confirmedAt = Fields.instant(fields, "at");
        urn = MeetingRecords.urnOf(text);
        setAside.addAll(Fields.ids(fields, "setAside"));
        List<UUID> voters = Fields.ids(fields, "voters");
        List<String> choices =
                urn.isPresent()
                        ? Collections.nCopies(voters.size(), Urn.choice(Sha256.hex(text)))
                        : Fields.texts(fields, "choices");
        for (int i = 0; i < Math.min(voters.size(), choices.size()); i++) {
            rows.put(voters.get(i), choices.get(i));
        }
        findings.require(
                rows.size() == voters.size() && rows.size() == choices.size(),
                "The sheet does not have one row for each of its voters.");
        findings.require(
                !Fields.id(fields, "enteredBy").equals(Fields.id(fields, "confirmedBy")),
                "One teller has both entered and confirmed the sheet.");
        findings.require(
                !confirmedAt.isBefore(vote.frame().endsAt()) && records.isOpenAt(sheetNumber),
                "The sheet was confirmed before the end of the vote, or after its count.");
        findings.require(
                urn.isPresent() || !vote.rules().isSecret(),
                "The sheet of a secret vote has choices by name.");
    }
}
