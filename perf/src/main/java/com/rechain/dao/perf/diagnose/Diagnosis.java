package com.rechain.dao.perf.diagnose;

import com.rechain.dao.perf.diagnose.cause.Cause;
import com.rechain.dao.perf.diagnose.cause.CauseConsequences;
import com.rechain.dao.perf.diagnose.cause.Finding;
import com.rechain.dao.perf.diagnose.figure.FigureComparison;
import com.rechain.dao.perf.diagnose.figure.Figures;
import com.rechain.dao.perf.diagnose.rule.ApplicationRules;
import com.rechain.dao.perf.diagnose.rule.CacheRule;
import com.rechain.dao.perf.diagnose.rule.DatabaseRules;
import com.rechain.dao.perf.diagnose.rule.DigestRule;
import com.rechain.dao.perf.diagnose.rule.InfrastructureRules;
import com.rechain.dao.perf.diagnose.rule.InstanceRule;
import com.rechain.dao.perf.diagnose.rule.MachineRule;
import com.rechain.dao.perf.diagnose.rule.RedisRule;
import com.rechain.dao.perf.diagnose.rule.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The findings in a run.
 *
 * @param findings the root causes, strongest first; empty for a healthy run
 * @param explained findings that are consequences of another finding
 */
public record Diagnosis(List<Finding> findings, List<Finding> explained) {
    private static final List<Rule> RULES =
            List.of(
                    InfrastructureRules::cpuQuota,
                    new InstanceRule(),
                    InfrastructureRules::network,
                    InfrastructureRules::replica,
                    ApplicationRules::leak,
                    ApplicationRules::allocation,
                    ApplicationRules::cpu,
                    DatabaseRules::missingIndex,
                    DatabaseRules::statements,
                    new DigestRule(),
                    DatabaseRules::rowLocks,
                    DatabaseRules::pool,
                    new RedisRule(),
                    new CacheRule(),
                    InfrastructureRules::consumers,
                    new MachineRule());

    public Diagnosis {
        findings = List.copyOf(findings);
        explained = List.copyOf(explained);
    }

    /** Applies every rule, then separates root causes from their consequences. */
    public static Diagnosis of(Figures run, Figures healthy) {
        FigureComparison figures = new FigureComparison(run, healthy);
        List<Finding> all =
                RULES.stream()
                        .flatMap(rule -> rule.findings(figures))
                        .sorted(Comparator.comparingDouble(Finding::excess).reversed())
                        .toList();
        Set<Cause> causes = all.stream().map(Finding::cause).collect(Collectors.toSet());
        Set<Cause> explained =
                causes.stream()
                        .flatMap(cause -> CauseConsequences.of(cause).stream())
                        .collect(Collectors.toSet());
        List<Finding> roots = new ArrayList<>();
        List<Finding> symptoms = new ArrayList<>();
        all.forEach(
                finding -> (explained.contains(finding.cause()) ? symptoms : roots).add(finding));
        return new Diagnosis(roots, symptoms);
    }

    /** The strongest finding. */
    public Optional<Finding> bottleneck() {
        return findings.stream().findFirst();
    }
}
