package com.rechain.dao.media;

import com.rechain.dao.test.architecture.PackageRules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;

/** Tests that packages follow the rules of all services, and that features have no cycles. */
@AnalyzeClasses(
        packages = "com.rechain.dao.media",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest static final ArchTests RULES = ArchTests.in(ServiceArchitecture.class);

    @ArchTest
    static final ArchRule EACH_SUBJECT_USES_ONLY_THOSE_BELOW_IT =
            PackageRules.subjects(
                    "com.rechain.dao.media",
                    "processing",
                    "storage",
                    "upload",
                    "delivery",
                    "pdf",
                    "upkeep");

    @ArchTest
    static final ArchRule FEATURES_ARE_FREE_OF_CYCLES =
            SlicesRuleDefinition.slices()
                    .matching("com.rechain.dao.media.(*).(*)..")
                    .should()
                    .beFreeOfCycles();
}
