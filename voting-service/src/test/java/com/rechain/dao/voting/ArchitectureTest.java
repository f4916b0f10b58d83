package com.rechain.dao.voting;

import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.test.architecture.PackageRules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.rechain.dao.voting.box.Box;
import com.tngtech.archunit.base.DescribedPredicate;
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
    private static final String[] KIND_PACKAGES = {
        "com.rechain.dao.voting..meeting..",
        "com.rechain.dao.voting..attendance..",
        "com.rechain.dao.voting..token.."
    };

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
                    "meeting",
                    "token");

    @ArchTest static final ArchRule NO_CYCLES = PackageRules.noCycles("com.rechain.dao.voting");

    @ArchTest
    static final ArchRule ORDINARY_CODE_DOES_NOT_USE_MEETINGS_OR_TOKENS =
            ArchRuleDefinition.noClasses()
                    .that()
                    .resideOutsideOfPackages(KIND_PACKAGES)
                    .and()
                    .haveNameNotMatching(classes("VoteKinds"))
                    // An auditor's link can cover a whole meeting.
                    .and()
                    .haveNameNotMatching(
                            classes("AuditAccess", "AuditContents", "SpaceAuditorLinks"))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(KIND_PACKAGES)
                    .because("they plug into ordinary code through the interfaces of box.kind");

    @ArchTest
    static final ArchRule ONLY_THE_CHOOSER_ASKS_FOR_A_TOKEN =
            onlyTheseAccess(Rules.class, "token", "VoteKinds");

    /** BoxRows stores the meeting, MyVotes shows it, and AuditAccess looks it up. */
    @ArchTest
    static final ArchRule ONLY_LISTED_CLASSES_ASK_FOR_A_MEETING =
            onlyTheseAccess(
                    Box.class, "meeting", "VoteKinds", "Box", "BoxRows", "MyVotes", "AuditAccess");

    @ArchTest
    static final ArchRule ONLY_BATCHES_PREPARE_STATEMENTS =
            ArchRuleDefinition.noClasses()
                    .that()
                    .resideOutsideOfPackages("..writer.sql", "..electorate.freeze")
                    .should()
                    .dependOnClassesThat()
                    .belongToAnyOf(PreparedStatement.class)
                    .because("Sql is shorter, and binds ids and instants itself");

    /** Covers calls and method references outside the packages of meetings and tokens. */
    private static ArchRule onlyTheseAccess(Class<?> owner, String member, String... allowed) {
        return ArchRuleDefinition.noClasses()
                .that()
                .resideOutsideOfPackages(KIND_PACKAGES)
                .and()
                .haveNameNotMatching(classes(allowed))
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "is " + owner.getSimpleName() + "." + member,
                                access ->
                                        access.getTargetOwner().isEquivalentTo(owner)
                                                && access.getName().equals(member)))
                .because("ordinary code leaves the differences between votes to Box.kind()");
    }

    private static String classes(String... simpleNames) {
        return ".*\\.(" + String.join("|", simpleNames) + ")(\\$.*)?";
    }
}
