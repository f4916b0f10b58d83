package com.rechain.dao.notification;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.rechain.dao.notification.facts.copy.KnownProposal;
import com.rechain.dao.notification.facts.copy.Proposals;
import com.rechain.dao.notification.facts.kind.VoteKind;
import com.rechain.dao.notification.facts.kind.VoteKinds;
import com.rechain.dao.test.architecture.PackageRules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.tngtech.archunit.core.domain.JavaAccess;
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

    private static final String[] KIND_PACKAGES = {
        "..notification..meeting..", "..notification..token.."
    };

    @ArchTest
    static final ArchRule ORDINARY_CODE_USES_NO_KIND =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(KIND_PACKAGES)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(KIND_PACKAGES)
                    .because("meetings and tokens implement interfaces that CDI collects");

    @ArchTest
    static final ArchRule ONLY_STORAGE_READS_THE_COLUMNS_OF_THE_KIND =
            onlyKindsAccess(KnownProposal.class, "meetingForm|byToken", Proposals.class);

    @ArchTest
    static final ArchRule ONLY_THE_CHOOSER_NAMES_A_KIND =
            onlyKindsAccess(VoteKind.class, "(?!ORDINARY)[A-Z_]+", VoteKinds.class);

    /** Covers fields, calls and method references whose names match the pattern. */
    private static ArchRule onlyKindsAccess(Class<?> owner, String pattern, Class<?> exception) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(KIND_PACKAGES)
                .and()
                .doNotBelongToAnyOf(owner, exception)
                .should()
                .accessTargetWhere(
                        describe(
                                "it is " + owner.getSimpleName() + "." + pattern,
                                (JavaAccess<?> access) ->
                                        access.getTargetOwner().isEquivalentTo(owner)
                                                && access.getName().matches(pattern)))
                .because("what differs between votes belongs in VoteKind or an Audience");
    }
}
