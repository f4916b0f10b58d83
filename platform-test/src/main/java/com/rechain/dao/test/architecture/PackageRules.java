package com.rechain.dao.test.architecture;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import java.util.Arrays;
import java.util.stream.Stream;

/** Rules that keep the dependencies between the packages of a module one-way. */
public final class PackageRules {
    private PackageRules() {}

    /**
     * Each package below {@code root} is one of these subjects, and uses only subjects listed
     * before it.
     */
    public static ArchRule subjects(String root, String... lowestFirst) {
        LayeredArchitecture rule = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (int i = 0; i < lowestFirst.length; i++) {
            rule =
                    rule.layer(lowestFirst[i])
                            .definedBy(root + "." + lowestFirst[i] + "..")
                            .whereLayer(lowestFirst[i])
                            .mayOnlyAccessLayers(Arrays.copyOf(lowestFirst, i + 1));
        }
        return rule.ensureAllClassesAreContainedInArchitectureIgnoring(root);
    }

    /**
     * No cycles between subjects, between their features, or between a package and its subpackages.
     */
    public static ArchRule noCycles(String root) {
        return CompositeArchRule.of(
                Stream.of(".(*)..", ".(*).(*)..", ".(**)")
                        .map(parts ->
                                slices().matching(root + parts)
                                        .should()
                                        .beFreeOfCycles()
                                        .allowEmptyShould(true))
                        .toList());
    }
}
