package com.rechain.dao.user;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.rechain.dao.test.architecture.PackageRules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(
        packages = "com.rechain.dao.user",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest static final ArchTests RULES = ArchTests.in(ServiceArchitecture.class);

    @ArchTest
    static final ArchRule EACH_PART_USES_ONLY_THOSE_BELOW_IT =
            PackageRules.subjects(
                    "com.rechain.dao.user", "shared", "chain", "identity", "spaces", "operator");

    @ArchTest
    static final ArchRule FEATURES_OF_SPACES_HAVE_NO_CYCLES =
            slices().matching("com.rechain.dao.user.spaces.(*).(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule FEATURES_HAVE_NO_CYCLES =
            slices().matching("com.rechain.dao.user.(*).(*)..").should().beFreeOfCycles();
}
