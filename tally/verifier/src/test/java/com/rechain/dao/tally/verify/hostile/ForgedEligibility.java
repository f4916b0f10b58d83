package com.rechain.dao.tally.verify.hostile;

import static com.rechain.dao.tally.verify.hostile.OperatedVote.ADA;
import static com.rechain.dao.tally.verify.hostile.OperatedVote.BOB;
import static com.rechain.dao.tally.verify.hostile.OperatedVote.END;
import static com.rechain.dao.tally.verify.hostile.OperatedVote.START;

import com.rechain.dao.tally.secret.group.Scalars;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Archives in which an operator leaves candidates or voters out of the count, rightly or not. */
final class ForgedEligibility {

    private static final String ONE_SEAT = "{\"method\":{\"seats\":\"1\"}}";
    private static final String HALF_OF_MEMBERS =
            "{\"quorum\":{\"base\":\"PRESENT_OR_REPRESENTED\",\"comparison\":\"GE\",\"numerator\":\"1\",\"denominator\":\"2\"}}";
    private static final String RECOUNT = "does not follow from the ballots";
    private static final String LATE = "after the vote had ended";

    private final List<HostileCase> all = new ArrayList<>();

    static List<HostileCase> all() {
        ForgedEligibility cases = new ForgedEligibility();
        cases.withdrawals();
        cases.secretWithdrawals();
        cases.proxies();
        return cases.all;
    }

    private void withdrawals() {
        add("honest-withdrawal", "For has withdrawn", "", election().withdraw(1, START).certify());
        add("withdrawal-at-the-end", LATE, "wording", election().withdraw(1, END).certify());
        add(
                "withdrawal-of-no-candidate",
                "which is no candidate",
                "wording",
                election().withdraw(4, START).certify());
        add(
                "withdrawal-from-a-motion",
                "is no part of such a vote",
                "entries",
                new OperatedVote(new SignedLog(), "{}").open().withdraw(2, START).certify());

        OperatedVote vote = election();
        vote.withdrawn = List.of(1);
        add("withdrawal-not-logged", RECOUNT, "recount", vote.certify());
        add("withdrawal-after-the-result", LATE, "wording", vote.withdraw(1, START));

        vote = election().withdraw(1, START);
        vote.withdrawn = List.of();
        add("withdrawal-ignored", RECOUNT, "recount", vote.certify());
        add("withdrawal-hidden", "does not explain", "dropped", vote.hide("WITHDRAWN"));
    }

    private void secretWithdrawals() {
        KeyCeremony group = KeyCeremony.under(new SignedLog().key().fingerprint());
        OperatedElection honest =
                new OperatedElection(new SignedLog(), ONE_SEAT, group, Scalars.random());
        honest.vote.withdraw(2, START);
        add(
                "honest-secret-withdrawal",
                "VERIFIED: ",
                "",
                honest.vote.log,
                ForgedArchives.voted(honest).decrypt().files());

        OperatedElection late =
                ForgedArchives.voted(
                        new OperatedElection(new SignedLog(), ONE_SEAT, group, Scalars.random()));
        late.vote.withdraw(2, START);
        add("withdrawal-after-the-totals", LATE, "wording", late.vote.log, late.decrypt().files());
    }

    private void proxies() {
        add("honest-proxy", "of 3 voters, counted again: NO_QUORUM", "", byProxy(1));
        add("honest-proxy-as-member", "of 4 voters, counted again: SUCCEEDED", "", byProxy(null));
        add("member-counted-as-proxy", "The log names 2 proxies", "electorate", byProxy(2));
    }

    private static OperatedVote election() {
        return new OperatedVote(new SignedLog(), ONE_SEAT).open().cast(ADA, "[1]").cast(BOB, "[2]");
    }

    private static OperatedVote byProxy(Integer logged) {
        return new OperatedVote(new SignedLog(), HALF_OF_MEMBERS)
                .withBobAsProxy(logged)
                .open()
                .cast(BOB, "1")
                .certify();
    }

    private void add(String name, String says, String page, OperatedVote vote) {
        add(name, says, page, vote.log, vote.files());
    }

    private void add(
            String name, String says, String page, SignedLog log, Map<String, String> files) {
        all.add(
                HostileCase.of("auditor-" + name, says, page, log)
                        .answering(HostileCase.ARCHIVE, HostileCase.zip(files)));
    }
}
