import com.rechain.dao.tally.ballot.*;
import com.rechain.dao.tally.json.*;
import com.rechain.dao.tally.log.MerkleTree;
import com.rechain.dao.tally.outcome.*;
import com.rechain.dao.tally.rules.*;
import com.rechain.dao.tally.system.VotingSystem;
import java.math.BigInteger;
import java.util.*;

/** A program against the release 685fd273. It must not be edited to make a test pass. */
public class Sample {
    public static List<String> run() {
        List<String> lines = new ArrayList<>();
        count(lines, SystemName.BASIC, "1", "1", "2", "9");
        count(lines, SystemName.APPROVAL, "[1,3]", "[3]", "[4]");
        count(lines, SystemName.SCORE, "{\"1\":10,\"3\":4}");
        count(lines, SystemName.SCHULZE, "[2,1]", "[[1,2],3]");
        lines.add(switch (Rules.parse("{}")) {
            case Parsed.Accepted<Rules>(Rules rules) -> rules.hash();
            case Parsed.Refused<Rules>(List<Fault> faults) -> faults.getFirst().rule();
        });
        lines.add(HexFormat.of().formatHex(new MerkleTree().append(MerkleTree.leafHash(new byte[1])).root()));
        return lines;
    }

    private static void count(List<String> lines, SystemName name, String... choices) {
        Rules rules = Rules.defaultsFor(name);
        VotingSystem system = VotingSystem.of(name);
        Tally tally = system.emptyTally(3);
        for (String choice : choices) {
            switch (system.check(StrictJson.parse(choice).orElseThrow(), 3, rules)) {
                case BallotCheck.Valid(Choice valid) -> {
                    tally.add(valid, BigInteger.TWO);
                    lines.add(describe(valid));
                }
                case BallotCheck.Invalid(Fault(var place, var rule, var message)) -> lines.add(rule);
            }
        }
        Eligible eligible = new Eligible(BigInteger.TEN, 5);
        Decision decision = system.decide(tally, 3, rules, eligible);
        lines.add(CanonicalJson.text(ResultJson.of(rules, List.of("A", "B", "C"), eligible, decision)));
        if (decision instanceof Decision(var verdict, var winners, _, _, _, Count(var weight, long ballots), _, _)) {
            lines.add(switch (verdict) {
                case SUCCEEDED -> winners + " by " + ballots + " ballots of weight " + weight;
                case DEFEATED, NO_QUORUM, TIED, VETOED, SURVEY_DONE -> "no winner";
            });
        }
        lines.add(switch (rules.quorum().threshold()) {
            case Threshold.Amount(var amount) -> amount.toString();
            case Threshold.OfEligible(Fraction(var numerator, var denominator)) -> numerator + "/" + denominator;
        });
        if (rules instanceof Rules(_, _, _, _, _, _, _, var ties, _, Edition edition)) {
            lines.add(ties + " " + edition);
        }
        if (eligible instanceof Eligible(_, long voters, long represented)) {
            lines.add(voters + " " + represented);
        }
        lines.add(switch (decision.trace()) {
            case Trace.Election(int seats, _, _) -> seats + " seats";
            case Trace.Paths(_, var strongest, _) -> strongest.toString();
            case Trace.Pairs _, Trace.Rounds _, Trace.Spending _, Trace.Summed _ -> "other";
        });
    }

    private static String describe(Choice choice) {
        return switch (choice) {
            case Choice.Option(int option) -> "option " + option;
            case Choice.Approved(var options) -> "approved " + options;
            case Choice.Points(var points) -> "points " + points;
            case Choice.Ranking(var ranks) -> "ranking " + ranks;
        };
    }
}
