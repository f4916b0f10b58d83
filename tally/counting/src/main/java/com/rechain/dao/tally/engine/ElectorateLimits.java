package com.rechain.dao.tally.engine;

import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.outcome.Eligibility;
import com.rechain.dao.tally.outcome.Present;
import com.rechain.dao.tally.rules.Rules;
import java.util.Optional;

/** Finds the first contradiction between an electorate and the ballots that were cast. */
final class ElectorateLimits {

    private ElectorateLimits() {}

    static Optional<Fault> check(Rules rules, int options, Eligibility eligible, Count cast) {
        if (eligible.represented() < 0 || eligible.proxyBallots() < 0) {
            return fault(
                    eligible.represented() < 0 ? "represented" : "proxyBallots",
                    "The number must not be negative.");
        }
        if (cast.weight().compareTo(eligible.weight()) > 0) {
            return fault(
                    "weight",
                    "%s is less than the weight of the ballots, which is %s.",
                    eligible.weight(),
                    cast.weight());
        }
        if (eligible.proxyBallots() > cast.ballots()) {
            return fault(
                    "proxyBallots",
                    "%d is more than the number of ballots, which is %d.",
                    eligible.proxyBallots(),
                    cast.ballots());
        }
        long voted = eligible.present(cast);
        if (voted > eligible.voters()) {
            return fault(
                    "voters",
                    "%d is less than the number of ballots, which is %d.",
                    eligible.voters(),
                    voted);
        }
        if (eligible.represented() > eligible.voters() - voted) {
            return fault(
                    "represented",
                    "%d is more than the number of voters without a ballot, which is %d.",
                    eligible.represented(),
                    eligible.voters() - voted);
        }
        Present present = eligible.attendance().orElse(null);
        if (present == null && rules.countsPresent()) {
            return fault("present", "The rules count those present. Give their voters and weight.");
        }
        if (present != null
                && (present.weight().compareTo(cast.weight()) < 0
                        || present.weight().compareTo(eligible.weight()) > 0
                        || present.voters() < voted
                        || present.voters() > eligible.voters())) {
            return fault(
                    "present",
                    "Those present must be at least those with a ballot, and at most the eligible.");
        }
        return rules.candidates(options).containsAll(eligible.withdrawn())
                ? Optional.empty()
                : fault("withdrawn", "Only candidates of an election with seats can withdraw.");
    }

    private static Optional<Fault> fault(String field, String message, Object... values) {
        return Optional.of(new Fault("eligible." + field, "electorate", message.formatted(values)));
    }
}
