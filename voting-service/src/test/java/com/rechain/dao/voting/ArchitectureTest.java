package com.rechain.dao.voting;

import com.rechain.dao.test.architecture.PackageRules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import java.sql.PreparedStatement;

/** Tests that packages follow the rules of all services, and depend on each other one way. */
@AnalyzeClasses(
        packages = "com.rechain.dao.voting",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest static final ArchTests RULES = ArchTests.in(ServiceArchitecture.class);

    @ArchTest
    static final ArchRule SUBJECTS_USE_ONLY_LOWER_ONES =
            PackageRules.subjects(
                    "com.rechain.dao.voting",
                    "log",
                    "box",
                    "secret",
                    "counting",
                    "casting",
                    "overview",
                    "meeting");

    @ArchTest static final ArchRule NO_CYCLES = PackageRules.noCycles("com.rechain.dao.voting");

    @ArchTest
    static final ArchRule ONLY_BATCHES_PREPARE_STATEMENTS =
            ArchRuleDefinition.noClasses()
                    .that()
                    .resideOutsideOfPackages("..writer.sql", "..electorate.freeze")
                    .should()
                    .dependOnClassesThat()
                    .belongToAnyOf(PreparedStatement.class)
                    .because("Sql is shorter, and binds ids and instants itself");
}
