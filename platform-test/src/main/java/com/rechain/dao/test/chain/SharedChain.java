package com.rechain.dao.test.chain;

import com.rechain.dao.devstack.chain.Anvil;
import com.rechain.dao.devstack.chain.LocalChain;
import com.rechain.dao.test.folder.RunFolder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The anvil node of this JVM, which starts on first use and ends with the JVM. System properties
 * hold the URLs, because Quarkus loads test code in several class loaders.
 */
public final class SharedChain {

    private static final String RUNNING = "dao.test.chain.running";

    private static @Nullable LocalChain instance;

    private SharedChain() {}

    public static synchronized LocalChain get() {
        if (instance == null) {
            instance =
                    new LocalChain(
                            once(
                                    RUNNING,
                                    () ->
                                            Anvil.start(RunFolder.create().resolve("shared-chain"))
                                                    .chain()
                                                    .url()));
        }
        return instance;
    }

    /**
     * A proxy in front of the chain; the same number gives the same proxy. Reset it after a test.
     */
    public static synchronized ProviderProxy provider(int number) {
        return new ProviderProxy(
                once(RUNNING + "." + number, () -> ProviderProxy.inFrontOf(get()).url()), () -> {});
    }

    private static String once(String property, Supplier<String> start) {
        String url = System.getProperty(property);
        if (url == null) {
            url = start.get();
            System.setProperty(property, url);
        }
        return url;
    }
}
