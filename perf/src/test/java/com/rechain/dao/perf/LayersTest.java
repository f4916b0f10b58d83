package com.rechain.dao.perf;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.rechain.dao.perf.cli.Perf;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Commands depend on the shared packages, never the other way round. */
@AnalyzeClasses(
        packages = "com.rechain.dao.perf",
        importOptions = ImportOption.DoNotIncludeTests.class)
class LayersTest {
    private static final String[] SHARED = {
        "..perf.compare..",
        "..perf.fault..",
        "..perf.load..",
        "..perf.measure..",
        "..perf.model..",
        "..perf.observe..",
        "..perf.peer..",
        "..perf.platform..",
        "..perf.request..",
        "..perf.scenario..",
        "..perf.text..",
        "..perf.workload.."
    };
    private static final String[] COMMANDS = {
        "..perf.bench..",
        "..perf.capacity..",
        "..perf.chaos..",
        "..perf.check..",
        "..perf.diagnose..",
        "..perf.lab..",
        "..perf.plant..",
        "..perf.pools..",
        "..perf.queries..",
        "..perf.seed..",
        "..perf.verify.."
    };

    @ArchTest
    static final ArchRule SHARED_PACKAGES_KNOW_NO_COMMAND =
            noClasses()
                    .that()
                    .resideInAnyPackage(SHARED)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(COMMANDS);

    /** The class that lists all commands is in the package that all commands use. */
    @ArchTest
    static final ArchRule PACKAGES_HAVE_NO_CYCLES =
            slices().matching("com.rechain.dao.perf.(*)..")
                    .should()
                    .beFreeOfCycles()
                    .ignoreDependency(
                            DescribedPredicate.<JavaClass>describe(
                                    "the list of commands",
                                    type -> type.getName().equals(Perf.class.getName())),
                            DescribedPredicate.alwaysTrue());
}
