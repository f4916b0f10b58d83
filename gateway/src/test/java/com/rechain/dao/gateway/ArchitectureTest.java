package com.rechain.dao.gateway;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.vertx.core.http.HttpServerResponse;
import java.util.Arrays;

@AnalyzeClasses(
        packages = "com.rechain.dao.gateway",
        importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule eachSubjectUsesOnlyThoseBelowIt =
            layers("request", "channel", "proxy", "admission", "content", "runtime");

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("com.rechain.dao.gateway.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyTheProcessPackageKnowsTheContainer =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "com.rechain.dao.gateway", "com.rechain.dao.gateway.runtime.process")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("jakarta.inject..", "jakarta.enterprise..");

    @ArchTest
    static final ArchRule nothingBlocksOnAFuture =
            noClasses()
                    .that()
                    .doNotHaveSimpleName("GatewayLifecycle")
                    .should()
                    .callMethod("java.util.concurrent.CompletableFuture", "join")
                    .orShould()
                    .callMethod("java.util.concurrent.CompletableFuture", "get");

    @ArchTest
    static final ArchRule onlyCallEndLearnsFromVertxThatAResponseHasEnded =
            noClasses()
                    .that()
                    .doNotHaveSimpleName("CallEnd")
                    .should()
                    .callMethodWhere(
                            target(owner(type(HttpServerResponse.class)))
                                    .and(target(nameMatching("(end|bodyEnd|close)Handler"))));

    @ArchTest
    static final ArchRule theGatewayKeepsNoData =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "java.sql..", "jakarta.persistence..", "org.apache.kafka..");

    @ArchTest
    static final ArchRule configurationIsMapped =
            classes().that().haveSimpleNameEndingWith("Config").should().bePublic();

    private static ArchRule layers(String... lowestFirst) {
        String root = "com.rechain.dao.gateway";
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
}
