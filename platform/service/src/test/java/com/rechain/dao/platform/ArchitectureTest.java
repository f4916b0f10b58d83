package com.rechain.dao.platform;

import com.rechain.dao.platform.runtime.InstanceActivity;
import com.rechain.dao.test.architecture.PackageRules;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/** Holds the layers that the {@code package-info} of this module lists. */
class ArchitectureTest {
    private static final String ROOT = "com.rechain.dao.platform";

    // Imported by location, because platform/core has the same package prefix.
    private static final JavaClasses CLASSES =
            new ClassFileImporter()
                    .importUrl(
                            InstanceActivity.class
                                    .getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation());

    @Test
    void everyClassIsInALayerAndUsesNoHigherOne() {
        PackageRules.subjects(
                        ROOT,
                        "runtime",
                        "http",
                        "storage",
                        "cache",
                        "background",
                        "domain",
                        "openapi")
                .check(CLASSES);
    }

    @Test
    void packagesHaveNoCycles() {
        PackageRules.noCycles(ROOT).check(CLASSES);
    }
}
