package com.rechain.dao.notification;

import com.rechain.dao.test.architecture.PackageRules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;

/** Tests that packages follow the rules of all services, and depend on each other one way. */
@AnalyzeClasses(
        packages = "com.rechain.dao.notification",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest static final ArchTests RULES = ArchTests.in(ServiceArchitecture.class);

    @ArchTest
    static final ArchRule SUBJECTS_USE_ONLY_LOWER_ONES =
            PackageRules.subjects(
                    "com.rechain.dao.notification",
                    "facts",
                    "news",
                    "mail",
                    "webhook",
                    "routing",
                    "upkeep");

    @ArchTest
    static final ArchRule NO_CYCLES = PackageRules.noCycles("com.rechain.dao.notification");
}
