package com.rechain.dao.test.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;

/** Checks that a class is used only in its own package and its subpackages. */
final class FeatureOwnership {
    private FeatureOwnership() {}

    static ArchCondition<JavaClass> beUsedByTheirOwnFeatureOnly() {
        return new ArchCondition<>("be used by their own feature only") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                for (Dependency use : type.getDirectDependenciesToSelf()) {
                    boolean own =
                            isWithin(use.getOriginClass().getPackageName(), type.getPackageName());
                    events.add(new SimpleConditionEvent(type, own, use.getDescription()));
                }
            }
        };
    }

    static boolean isWithin(String user, String owner) {
        return (user + ".").startsWith(owner + ".");
    }
}
