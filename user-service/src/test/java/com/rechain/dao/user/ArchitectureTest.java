package com.rechain.dao.user;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.rechain.dao.test.architecture.PackageRules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.rechain.dao.user.chain.ChainAddresses;
import com.rechain.dao.user.chain.token.TokenDelegation;
import com.rechain.dao.user.spaces.core.kind.SpaceKind;
import com.tngtech.archunit.core.domain.JavaAccess;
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

    /** The two exceptions list the configured chains, and the two allowed types parse requests. */
    @ArchTest
    static final ArchRule ORDINARY_CODE_DOES_NOT_USE_CHAINS =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "..user.chain..", "..identity.wallet..", "..spaces.token..")
                    .and()
                    .haveNameNotMatching(named("OidcResource|OverviewReads"))
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage("..user.chain..", "..identity.wallet..")
                                    .and(
                                            not(
                                                    belongToAnyOf(
                                                            ChainAddresses.class,
                                                            TokenDelegation.class))));

    @ArchTest
    static final ArchRule ORDINARY_CODE_DOES_NOT_USE_TOKEN_SPACES =
            isUsedOnlyInside("..spaces.token..");

    @ArchTest
    static final ArchRule ORDINARY_CODE_DOES_NOT_USE_MEETINGS =
            isUsedOnlyInside("..spaces.meeting..");

    /** The exceptions store the field, copy it, or look up the other spaces of the same token. */
    @ArchTest
    static final ArchRule ORDINARY_CODE_DOES_NOT_READ_THE_TOKEN_OF_A_SPACE =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("..spaces.token..")
                    .and()
                    .haveNameNotMatching(
                            named("Space|CanonicalSettings|PublishingService|ListingService"))
                    .should()
                    .accessTargetWhere(
                            describe("is the token of a space", ArchitectureTest::readsToken))
                    .because("what differs by kind belongs in a KindSpecific interface");

    @ArchTest
    static final ArchRule ORDINARY_CODE_DOES_NOT_NAME_A_KIND =
            noClasses()
                    .that()
                    .resideOutsideOfPackages("..spaces.core.kind..", "..spaces.token..")
                    .should()
                    .accessField(SpaceKind.class, "TOKEN")
                    .orShould()
                    .accessField(SpaceKind.class, "MEMBERS")
                    .because("what differs by kind belongs in a KindSpecific interface");

    private static ArchRule isUsedOnlyInside(String packages) {
        return noClasses()
                .that()
                .resideOutsideOfPackage(packages)
                .should()
                .dependOnClassesThat()
                .resideInAPackage(packages);
    }

    /** A pattern for the full names of these classes and of their nested classes. */
    private static String named(String simpleNames) {
        return ".*\\.(" + simpleNames + ")(\\$.*)?";
    }

    private static boolean readsToken(JavaAccess<?> access) {
        return access.getName().equals("token")
                && !access.getOriginOwner().equals(access.getTargetOwner())
                && access.getTargetOwner()
                        .getName()
                        .matches(
                                named(
                                        "SpaceView|PlatformSpaceView|Settings|NewSpace|CreateSpaceRequest"));
    }
}
