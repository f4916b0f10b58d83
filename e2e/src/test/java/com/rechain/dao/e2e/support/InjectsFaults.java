package com.rechain.dao.e2e.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.Isolated;

/** Marks tests that stop servers. They run alone, and the platform recovers after each. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Isolated
@ExtendWith(InjectsFaults.Recovery.class)
public @interface InjectsFaults {
    /** Waits for the platform. */
    final class Recovery implements AfterEachCallback {
        @Override
        public void afterEach(ExtensionContext test) {
            Platform.awaitRecovery();
        }
    }
}
