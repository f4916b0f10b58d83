package com.rechain.dao.perf.bench;

import com.rechain.dao.perf.bench.result.MarkdownPage;
import com.rechain.dao.perf.bench.suite.lifetime.FirstSecondsBenchmark;
import com.rechain.dao.perf.bench.suite.lifetime.IdleBenchmark;
import com.rechain.dao.perf.bench.suite.lifetime.StartupBenchmark;
import com.rechain.dao.perf.bench.suite.meeting.MeetingBenchmark;
import com.rechain.dao.perf.bench.suite.notification.NotificationsBenchmark;
import com.rechain.dao.perf.bench.suite.read.ConnectionsBenchmark;
import com.rechain.dao.perf.bench.suite.read.HealthBenchmark;
import com.rechain.dao.perf.bench.suite.read.HitRateBenchmark;
import com.rechain.dao.perf.bench.suite.read.ListBenchmark;
import com.rechain.dao.perf.bench.suite.read.MicrocacheBenchmark;
import com.rechain.dao.perf.bench.suite.read.ProxyBenchmark;
import com.rechain.dao.perf.bench.suite.resource.DbConnectionsBenchmark;
import com.rechain.dao.perf.bench.suite.resource.FloodBenchmark;
import com.rechain.dao.perf.bench.suite.resource.MemoryBenchmark;
import com.rechain.dao.perf.bench.suite.resource.MixedBenchmark;
import com.rechain.dao.perf.bench.suite.scaling.ScalingBenchmark;
import com.rechain.dao.perf.bench.suite.secret.LastMinuteBenchmark;
import com.rechain.dao.perf.bench.suite.secret.SecretBenchmark;
import com.rechain.dao.perf.bench.suite.session.LoginBenchmark;
import com.rechain.dao.perf.bench.suite.session.RefreshBenchmark;
import com.rechain.dao.perf.bench.suite.token.HoldersBenchmark;
import com.rechain.dao.perf.bench.suite.token.SignedVotesBenchmark;
import com.rechain.dao.perf.bench.suite.token.TokenResultBenchmark;
import com.rechain.dao.perf.bench.suite.upload.UploadsBenchmark;
import com.rechain.dao.perf.bench.suite.visit.CrowdBenchmark;
import com.rechain.dao.perf.bench.suite.visit.VisitsBenchmark;
import com.rechain.dao.perf.bench.suite.vote.ExportBenchmark;
import com.rechain.dao.perf.bench.suite.vote.ShardsBenchmark;
import com.rechain.dao.perf.bench.suite.vote.StreamsBenchmark;
import com.rechain.dao.perf.bench.suite.vote.TallyBenchmark;
import com.rechain.dao.perf.bench.suite.vote.TallyReadBenchmark;
import com.rechain.dao.perf.bench.suite.vote.VotesBenchmark;
import com.rechain.dao.perf.bench.trial.Benchmark;
import com.rechain.dao.perf.bench.trial.BenchmarkDeclaration;
import com.rechain.dao.perf.bench.trial.FigureTarget;
import com.rechain.dao.perf.cli.CommandLineNames;
import com.rechain.dao.perf.cli.UsageException;
import com.rechain.dao.perf.text.Table;
import java.util.List;

/** All benchmarks, in the order in which they run. */
final class Benchmarks {
    private static final List<Benchmark> ALL =
            List.of(
                    new HealthBenchmark(),
                    new LoginBenchmark(),
                    new RefreshBenchmark(),
                    new ListBenchmark(),
                    new MicrocacheBenchmark(),
                    new VotesBenchmark(),
                    new SignedVotesBenchmark(),
                    new TokenResultBenchmark(),
                    new HoldersBenchmark(),
                    new SecretBenchmark(),
                    new LastMinuteBenchmark(),
                    new ShardsBenchmark(),
                    new TallyReadBenchmark(),
                    new ExportBenchmark(),
                    new StreamsBenchmark(),
                    new MeetingBenchmark(),
                    new HitRateBenchmark(),
                    new ProxyBenchmark(),
                    new NotificationsBenchmark(),
                    new UploadsBenchmark(),
                    new MixedBenchmark(),
                    new CrowdBenchmark(),
                    new VisitsBenchmark(),
                    new ScalingBenchmark(),
                    new FloodBenchmark(),
                    new MemoryBenchmark(),
                    new DbConnectionsBenchmark(),
                    new ConnectionsBenchmark(),
                    new IdleBenchmark(),
                    new StartupBenchmark(),
                    new FirstSecondsBenchmark(),
                    new TallyBenchmark());

    private Benchmarks() {}

    static List<Benchmark> all() {
        return ALL;
    }

    /**
     * The rows with these names; all if {@code names} is empty.
     *
     * @throws UsageException when a name is unknown
     */
    static List<Benchmark> named(List<String> names) {
        return names.isEmpty()
                ? ALL
                : names.stream()
                        .map(name ->
                                CommandLineNames.find(
                                        "A row", name, ALL, row -> row.declaration().name()))
                        .toList();
    }

    static Table table() {
        Table table = new Table("row", "figure", "goal", "peer");
        for (Benchmark row : ALL) {
            BenchmarkDeclaration declared = row.declaration();
            for (FigureTarget target : declared.targets()) {
                String goal = MarkdownPage.goal(target.goal(), target.ratioGoal(), target.unit());
                String peer = target.ratioGoal() == null ? "-" : declared.peer();
                table.row(declared.name(), target.name(), goal, peer);
            }
        }
        return table;
    }
}
