package com.rechain.dao.proposal;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.rechain.dao.platform.domain.space.PublishingFacts;
import com.rechain.dao.proposal.proposal.Proposal;
import com.rechain.dao.proposal.proposal.ProposalRow;
import com.rechain.dao.proposal.proposal.api.ProposalView;
import com.rechain.dao.proposal.proposal.lifecycle.ProposalEvents;
import com.rechain.dao.proposal.proposal.lifecycle.kind.MemberWeights;
import com.rechain.dao.proposal.proposal.publication.Publication;
import com.rechain.dao.tally.rules.Rules;
import com.rechain.dao.test.architecture.ServiceArchitecture;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import com.tngtech.archunit.lang.ArchRule;

/** Applies the rules of all services, and keeps the kinds of votes out of ordinary code. */
@AnalyzeClasses(
        packages = "com.rechain.dao.proposal",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest static final ArchTests RULES = ArchTests.in(ServiceArchitecture.class);

    private static final String[] KIND_PACKAGES = {"..proposal..meeting..", "..proposal..token.."};

    @ArchTest
    static final ArchRule ORDINARY_CODE_USES_NO_KIND =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(KIND_PACKAGES)
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(KIND_PACKAGES)
                    .because("VoteKinds gets the kinds from CDI");

    @ArchTest
    static final ArchRule ONLY_VIEWS_READ_THE_MEETING =
            onlyKindsCall(ProposalRow.class, "meeting", ProposalView.class, Publication.class);

    @ArchTest
    static final ArchRule ONLY_THE_ROW_COPIES_THE_MEETING =
            onlyKindsCall(Proposal.class, "meeting", ProposalRow.class);

    @ArchTest
    static final ArchRule ONLY_EVENTS_MARK_A_REHEARSAL =
            onlyKindsCall(Proposal.class, "isRehearsed", ProposalEvents.class);

    @ArchTest
    static final ArchRule ONLY_KINDS_READ_THE_TOKEN_OF_A_SPACE =
            onlyKindsCall(PublishingFacts.class, "token");

    @ArchTest
    static final ArchRule ONLY_VALIDATION_READS_THE_TOKEN_OF_RULES =
            onlyKindsCall(Rules.class, "token", MemberWeights.class);

    /** Also covers method references. */
    private static ArchRule onlyKindsCall(Class<?> owner, String method, Class<?>... exceptions) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(KIND_PACKAGES)
                .and()
                .doNotBelongToAnyOf(exceptions)
                .should()
                .accessTargetWhere(
                        describe(
                                "it is " + owner.getSimpleName() + "." + method,
                                (JavaAccess<?> access) ->
                                        access.getTargetOwner().isEquivalentTo(owner)
                                                && !access.getOriginOwner().isEquivalentTo(owner)
                                                && access.getName().equals(method)))
                .because("behavior that differs belongs in a VoteKind or a WeightSource");
    }
}
